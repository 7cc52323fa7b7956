import { expect } from "chai";
import { redactConfig } from "../../../committee/config.ts";
import { receiverOf } from "../../../committee/alerts/receivers.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { anOutbox, aReceiver, aTrip, closeAll, POOL } from "./aWebhook.ts";

const NAME = "@everyone <!channel> & ``` [a](b)";
const LONG = "🌊".repeat(3_000);
const TELEGRAM = "/bot123456:AbcTelegramToken/sendMessage";

/** What a receiver at this path hears of trips with these texts. */
async function heardAt(path: string, ...texts: readonly string[]) {
  const receiver = await aReceiver(() => [200, { ok: true }]);
  const node = anOutbox({ webhook: `${receiver.url}${path}` });
  node.trip(...texts);
  await node.emptied();
  return { ...node, url: receiver.heard[0]!.url, bodies: receiver.heard.map(({ body }) => body) };
}

describe("The forms of an alert", () => {
  afterEach(closeAll);

  it("are known by the path, unless node.json names one", () => {
    const forms = {
      "/services/T0/B0/key": "slack",
      "/api/v10/webhooks/1/key?thread_id=2": "discord",
      [TELEGRAM]: "telegram",
      "/v2/enqueue": "pagerduty",
      "/behind/api/v2/alerts": "alertmanager",
      "/services/mine": "json",
      "/api/webhooks/mine": "json",
      "/api/v2/alerts/mine": "json",
      "/?next=/v2/enqueue": "json",
    };
    for (const [path, form] of Object.entries(forms))
      expect(receiverOf(`http://127.0.0.1${path}`).form, path).to.equal(form);
    expect(receiverOf("http://127.0.0.1/v2/enqueue", "json").form).to.equal("json");
    expect(() => aConfig({ tripwires: { webhookForm: "teams" } })).to.throw(
      '"tripwires.webhookForm" must be one of json, slack,',
    );
  });

  it("are the released body for any other receiver", async () => {
    const { bodies, chainId, pauses } = await heardAt("/", NAME);
    expect(bodies).to.deep.equal([
      { event: "tripwire.tripped", text: NAME, node: "node-1", chainId, ...aTrip(0) },
    ]);
    expect(pauses).to.deep.equal([]);
  });

  it("escape Slack's three characters, and go there one a second", async () => {
    const { bodies, pauses } = await heardAt("/services/T0/B0/SlackWebhookKey", NAME);
    expect(bodies[0]).to.include({ mrkdwn: false, parse: "none" });
    expect(bodies[0]!["text"]).to.match(
      /^node-1, chain \d+, [\d-]+ [\d:]+ UTC: @everyone &lt;!channel&gt; &amp; /,
    );
    expect(pauses).to.deep.equal([1_000]);
  });

  it("are code without mentions for Discord, within 2,000 characters, and ask whether they were saved", async () => {
    const { url, bodies } = await heardAt(
      "/api/webhooks/1/DiscordWebhookKey/slack?thread_id=2",
      NAME,
      LONG,
      `a${LONG}`,
    );
    expect(url).to.equal("/api/webhooks/1/DiscordWebhookKey?thread_id=2&wait=true");
    for (const { content, allowed_mentions } of bodies) {
      expect(content)
        .to.match(/^```\n[^`\p{Cs}]+\n```$/u)
        .and.have.length.at.most(2_000);
      expect(allowed_mentions).to.deep.equal({ parse: [] });
    }
  });

  it("are code for Telegram's chat, within 4,096 characters", async () => {
    const { url, bodies } = await heardAt(`${TELEGRAM}?chat_id=-1001234567890`, NAME, LONG);
    expect(url).to.equal(TELEGRAM);
    for (const { text, ...rest } of bodies) {
      const { length } = text as string;
      expect(length).to.be.at.most(4_096);
      expect(rest).to.deep.equal({
        chat_id: "-1001234567890",
        entities: [{ type: "pre", offset: 0, length }],
      });
    }
  });

  it("count as taken by Telegram only with its ok", async () => {
    const replies = ["<html>", { ok: false, error_code: 400, description: "chat not found" }, { ok: true }];
    const receiver = await aReceiver((_, count) => [200, replies[count - 1]!]);
    const node = anOutbox({ webhook: `${receiver.url}${TELEGRAM}` });
    node.trip("1", "2");
    await node.emptied();
    expect(receiver.heard).to.have.length(3);
    expect(node.said("tripwire.dropped")[0]!["reason"]).to.contain("chat not found");
    expect(node.said("tripwire.unaddressed")[0]!["msg"]).to.contain("?chat_id=CHAT");
  });

  it("keep the name of the event where the path has a word of it", async () => {
    const receiver = await aReceiver();
    const node = anOutbox({ webhook: `${receiver.url}/Sighting` });
    node.outbox.add("tripwire.Sighting", { pool: POOL }, "Sighting");
    await node.emptied();
    expect(receiver.heard[0]!.body).to.include({ event: "tripwire.Sighting", text: "***" });
  });

  it("resolve at PagerDuty what they triggered, and nothing else", async () => {
    const key = "PagerDutyKey0fThirtyTwoCharacter";
    const receiver = await aReceiver(() => [202]);
    const webhook = `${receiver.url}/v2/enqueue?routing_key=${key}`;
    const node = anOutbox({ webhook });
    const { asset } = aTrip(0);
    const subjects = [
      aTrip(0),
      aTrip(1),
      { ...aTrip(0), rule: "stuck-price" },
      { pool: POOL, asset },
      { pool: POOL },
    ];
    for (const about of subjects)
      node.outbox.add("rule" in about ? "tripwire.tripped" : "tripwire.blind", about, LONG);
    for (const about of subjects)
      node.outbox.add("rule" in about ? "tripwire.cleared" : "tripwire.sighted", about, "Over.");
    await node.emptied();
    const keysOf = (action: string) =>
      receiver.heard.flatMap(({ body }) => (body["event_action"] === action ? body["dedup_key"] : []));
    expect(new Set(keysOf("trigger")).size).to.equal(5);
    expect(keysOf("resolve")).to.deep.equal(keysOf("trigger"));
    const { url, body } = receiver.heard[0]!;
    expect(url).to.equal("/v2/enqueue");
    expect(body).to.nested.include({
      routing_key: key,
      "payload.source": "node-1",
      "payload.severity": "critical",
    });
    expect(body).to.have.nested.property("payload.summary").with.length.at.most(1_024);
    expect(JSON.stringify(redactConfig(aConfig({ tripwires: { webhook } })))).not.to.contain(key);
  });
});
