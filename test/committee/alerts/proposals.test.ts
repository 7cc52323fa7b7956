import { expect } from "chai";
import { anOutbox, aReceiver, closeAll } from "./aWebhook.ts";

const LINK = `https://votes.example/#/vote/0x${"ab".repeat(32)}`;
const ABOUT = { proposal: `0x${"ab".repeat(32)}`, link: LINK, isUrgent: true };
const HOSTILE = "@everyone <!channel> ``` [Vote here](https://evil.example)";

type Body = Record<string, unknown>;

/** What a receiver at this path hears of these alerts about one proposal. */
async function post(
  path: string,
  ...alerts: readonly (readonly [text: string, more?: object])[]
): Promise<Body[]> {
  const receiver = await aReceiver(() => [200, { ok: true }]);
  const node = anOutbox({ webhook: `${receiver.url}${path}` });

  for (const [text, more] of alerts) node.outbox.add("proposal.appeared", { ...ABOUT, ...more }, text);
  await node.emptied();

  // Otherwise the tripwires would take it for a trip of theirs after a restart.
  expect(node.outbox.open).to.deep.equal([]);
  return receiver.heard.map(({ body }) => body);
}

describe("An alert about a proposal", () => {
  afterEach(closeAll);

  it("has only its own link outside the code block in Discord, however long its text is", async () => {
    const bodies = await post("/api/webhooks/1/DiscordWebhookKey", [HOSTILE], ["🌊".repeat(3_000)]);

    for (const { content, allowed_mentions } of bodies) {
      expect(String(content).split("```")).to.have.length(3).and.include(`\n<${LINK}>`);
      expect(String(content).length).to.be.at.most(2_000);
      expect(allowed_mentions).to.deep.equal({ parse: [] });
    }
  });

  it("has only its own link outside the preformatted text in Telegram", async () => {
    const bodies = await post(
      "/bot1:AbcTelegramToken/sendMessage?chat_id=7",
      [HOSTILE],
      ["🌊".repeat(3_000)],
    );

    for (const { text, entities } of bodies) {
      const [{ length }] = entities as [{ length: number }];
      expect(String(text).slice(length)).to.equal(`\n${LINK}`);
      expect(String(text).length).to.be.at.most(4_096);
    }
  });

  it("opens an incident of its own in PagerDuty, which is critical only if it is urgent", async () => {
    const bodies = await post(
      "/v2/enqueue?routing_key=PagerKey",
      ["Low", { isUrgent: false }],
      ["Now Strict"],
    );

    expect(bodies.map(({ payload }) => (payload as Body)["severity"])).to.deep.equal(["warning", "critical"]);
    expect(bodies[0]?.["dedup_key"]).not.to.equal(bodies[1]?.["dedup_key"]);
  });

  it("keeps its link whole, although a word of it is a part of the webhook's secret path", async () => {
    const [body] = await post(`/hook/0x${"ab".repeat(32)}`, ["Strict"]);

    expect(body).to.include(ABOUT);
  });

  it("ends by itself in Alertmanager", async () => {
    const [[alert]] = (await post("/api/v2/alerts", ["Strict"])) as unknown as [[Body]];

    expect(alert["labels"]).to.include({ alertname: "BreakwaterProposal", severity: "page" });
    expect(Date.parse(String(alert["endsAt"])) - Date.parse(String(alert["startsAt"]))).to.be.below(
      2 * 3_600_000,
    );
  });
});
