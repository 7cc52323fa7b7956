// Needs Debian's package prometheus-alertmanager.
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { diagnoseWebhook } from "../../../committee/commands/doctor/webhook.ts";
import { REPEAT_MS } from "../../../committee/alerts/outbox.ts";
import { aCheck } from "../../fixtures/committee/aCheck.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { anOutbox, aReceiver, aTrip, closeAll, POOL, until } from "./aWebhook.ts";

interface Held {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: { readonly summary: string };
  readonly endsAt: string;
}

describe("Alerts at a real Alertmanager", function () {
  this.timeout(60_000);
  let folder: string, webhook: string, person: Awaited<ReturnType<typeof aReceiver>>;
  let running: { readonly child: ChildProcess; readonly closed: Promise<unknown> } | undefined;

  const firing = async () => (await (await fetch(webhook)).json()) as Held[];
  const texts = async () => (await firing()).map(({ annotations }) => annotations.summary).sort();
  /** Whether Alertmanager has passed this on. */
  const wasTold = (status: string, text: string) =>
    person.heard
      .flatMap(({ body }) => body["alerts"] as (Held & { status: string })[])
      .some((alert) => alert.status === status && alert.annotations.summary === text);

  async function start(): Promise<void> {
    const options = [
      `--config.file=${folder}/config.yml`,
      `--storage.path=${folder}`,
      `--web.listen-address=${new URL(webhook).host}`,
      "--cluster.listen-address=",
    ];
    const child = spawn("prometheus-alertmanager", options, { stdio: "ignore" });
    await once(child, "spawn");
    running = { child, closed: once(child, "close") };
    await until(() => firing().then(Boolean, () => false));
  }

  async function stop(): Promise<void> {
    running?.child.kill("SIGKILL");
    await running?.closed;
  }

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-alertmanager-"));
    person = await aReceiver();
    const free = await aReceiver();
    free.close();
    webhook = `${free.url}/api/v2/alerts`;
    const config = {
      route: { receiver: "person", group_wait: "10ms", group_interval: "100ms" },
      receivers: [{ name: "person", webhook_configs: [{ url: person.url }] }],
    };
    writeFileSync(join(folder, "config.yml"), JSON.stringify(config));
  });

  afterEach(async () => {
    await closeAll();
    await stop();
    rmSync(folder, { recursive: true });
  });

  it("wait for it, fire until their end is told, and outlive a restart of either side", async () => {
    const { asset } = aTrip(0);
    const first = anOutbox({ webhook });
    first.trip("trip 0", "trip 1");
    first.outbox.add("tripwire.frozen", aTrip(0), "frozen 0");
    first.outbox.add("tripwire.blind", { pool: POOL, asset, name: "COIN", reason: "Why." }, "blind asset");
    first.outbox.add("tripwire.blind", { pool: POOL, reason: "Why." }, "blind pool");
    await until(() => first.said("tripwire.unsent").length > 0);
    await first.close();

    await start();
    const node = anOutbox({ webhook }, first.store);
    await node.emptied();
    expect(await texts()).to.deep.equal(["blind asset", "blind pool", "frozen 0", "trip 1"]);
    for (const { endsAt } of await firing())
      expect(Date.parse(endsAt)).to.be.above(Date.now() + 29 * 86_400_000);
    await until(() => wasTold("firing", "frozen 0") && wasTold("firing", "blind asset"));

    node.outbox.add("tripwire.cleared", aTrip(0), "cleared 0");
    node.outbox.add("tripwire.sighted", { pool: POOL, asset }, "sighted asset");
    await node.emptied();
    expect(await texts()).to.deep.equal(["blind pool", "trip 1"]);
    await until(() => wasTold("resolved", "cleared 0") && wasTold("resolved", "sighted asset"));

    await stop();
    await start();
    expect(await texts()).to.deep.equal([]);
    await until(async () => {
      node.pass(REPEAT_MS);
      return (await texts()).length >= 2;
    });
    expect(await texts()).to.deep.equal(["blind pool", "trip 1"]);

    node.trip("trip 0 again");
    await until(() => wasTold("firing", "trip 0 again"));
    expect(await node.metric("dropped_total")).to.equal(0);
  });

  it("include the doctor's test, which ends by itself and fails in another form", async () => {
    await start();
    const { lines, check } = aCheck();
    for (const tripwires of [{ webhook, webhookForm: "json" }, { webhook }])
      await diagnoseWebhook({ config: aConfig({ tripwires }), check }, true, new AbortController().signal);
    expect(lines.join("\n")).to.match(/^FAIL .* status 400.*\nok .* took a test alert/);
    const [test] = (await firing()) as [Held];
    expect(test.labels).to.include({ alertname: "BreakwaterTest", severity: "page" });
    expect(Date.parse(test.endsAt)).to.be.at.most(Date.now() + 300_000);
  });
});
