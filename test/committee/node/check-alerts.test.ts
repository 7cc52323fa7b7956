import { expect } from "chai";
import type { ChainDeps } from "../../../committee/node/chain-parts.ts";
import { ChainError } from "../../../committee/chain/errors.ts";
import type { UsedNonce } from "../../../committee/chain/nonces.ts";
import { SendingHealth } from "../../../committee/chain/sending-health.ts";
import { CheckAlerts } from "../../../committee/node/check-alerts.ts";
import type { NodeView } from "../../../committee/node/jobs.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { createMetrics } from "../../../committee/lib/metrics.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import { requestOf } from "../../../committee/alerts/receivers.ts";
import type { Fields } from "../../../committee/alerts/receivers.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { VirtualClock } from "../../simulator/clock.ts";

const WEBHOOK = "http://alerts.org/";

describe("The alerts of failing checks", () => {
  const realFetch = globalThis.fetch;
  let posted: Fields[];

  beforeEach(() => {
    posted = [];
    globalThis.fetch = (_, request) => {
      posted.push(JSON.parse(request?.body as string) as Fields);
      return Promise.resolve(new Response(null, { status: 204 }));
    };
  });
  afterEach(() => {
    globalThis.fetch = realFetch;
  });

  /** `live` lets seconds pass in which these checks fail with this advice. */
  async function aNode(store = openSqliteStore(":memory:")) {
    const clock = new VirtualClock();
    const config = aConfig({ tripwires: undefined, alerts: { webhook: WEBHOOK } });
    const deps = { config, clock, store, log: silentLogger, metrics: createMetrics("node") };
    let failing: Record<string, string> = {};

    const checks = () => Object.entries(failing).map(([name, advice]) => ({ name, ok: false, advice }));
    const alerts = new CheckAlerts(
      deps as unknown as ChainDeps,
      { running: {}, checks } as unknown as NodeView,
    );
    await alerts.start();

    const live = async (seconds: number, advice: typeof failing = {}): Promise<void> => {
      failing = advice;
      await clock.runUntil(clock.now() + 1_000 * seconds);
    };
    return { store, live, close: () => alerts.close() };
  }

  it("N6: tell a cause once although its numbers change, then another cause, then the end", async () => {
    const { live } = await aNode();
    await live(60, { deleverager: "3 loans are overdue, the largest that of 0xaa." });
    await live(60, { deleverager: "12 loans are overdue, the largest that of 0xbb." });
    await live(60, { deleverager: "The keeper cannot pay for gas." });
    await live(60);

    expect(posted.map(({ text }) => text)).to.deep.equal([
      'The check "deleverager" fails. 3 loans are overdue, the largest that of 0xaa.',
      'The check "deleverager" fails. The keeper cannot pay for gas.',
      'The check "deleverager" holds again.',
    ]);
  });

  it("N6: tell a cause that comes back, and figures that have changed, while the check goes on failing", async () => {
    const { live } = await aNode();
    await live(60, { deleverager: "No gas. Liquidated: 1." });
    await live(1_800, { deleverager: "Liquidated: 1." });
    await live(60, { deleverager: "No gas. Liquidated: 1." });
    await live(3_600, { deleverager: "No gas. Liquidated: 40." });

    expect(posted.map(({ text }) => text.split("fails. ")[1])).to.deep.equal([
      "No gas. Liquidated: 1.",
      "Liquidated: 1.",
      "No gas. Liquidated: 1.",
      "No gas. Liquidated: 40.",
    ]);
  });

  it("N6: wake nobody for a moment's failure, or for a check that stops no action", async () => {
    const { live } = await aNode();
    await live(10, { head: "No block." });
    await live(600, { ledger: "Windows wait." });

    expect(posted).to.deep.equal([]);
  });

  it("N6: are not repeated after a restart, and are resolved after one", async () => {
    const first = await aNode();
    await first.live(60, { head: "No block." });
    await first.close();

    const second = await aNode(first.store);
    await second.live(60, { head: "No block." });
    await second.live(60);
    expect(posted.map(({ event }) => event)).to.deep.equal(["check.failed", "check.recovered"]);
  });

  it("N6: open and resolve one incident for each check at a pager", async () => {
    const { live } = await aNode();
    await live(60, { head: "No block.", store: "No room." });
    await live(60, { store: "No room." });

    const [head, store, end] = posted.map(
      (fields) =>
        requestOf({ form: "pagerduty", url: WEBHOOK }, { fields, raisedAt: "" }).body as Record<
          string,
          string
        >,
    );
    expect(end).to.include({ event_action: "resolve", dedup_key: head!["dedup_key"] });
    expect(store!["dedup_key"]).not.to.equal(head!["dedup_key"]);
  });

  it("N6: have one webhook, not two", () => {
    expect(() => aConfig({ alerts: { webhook: WEBHOOK }, tripwires: { webhook: WEBHOOK } })).to.throw(
      "one webhook",
    );
  });
});

describe("The check sending", () => {
  const WAITING = {
    nonce: 7,
    newest: { sent: { maxFeePerGas: 10n ** 10n, maxPriorityFeePerGas: 10n ** 9n } },
  } as UsedNonce;
  const clock = { ms: 0, now: () => clock.ms };

  it("fails at once for a cap, until a transaction to the same contract is mined", () => {
    const sending = new SendingHealth(clock);
    sending.noteRefused("0x01", "0xaa", new ChainError("OVER_FEE_CAP", "It exceeds the cap."));

    sending.noteMined("0x01", "0xbb");
    expect(sending.describe()).to.equal("It exceeds the cap.");

    sending.noteMined("0x01", "0xaa");
    expect(sending.describe()).to.equal(false);
  });

  it("fails for any other refusal at the second time, and forgets it after five minutes", () => {
    const sending = new SendingHealth(clock);
    const refuse = (): string | false => {
      sending.noteRefused("0x01", "0xaa", new ChainError("NO_ENDPOINT", "private.org is down."));
      return sending.describe();
    };

    expect(refuse()).to.equal(false);
    expect(refuse()).to.include("private.org is down");
    clock.ms += 300_000;
    expect(sending.describe()).to.equal(false);
  });

  it("fails for a transaction that has waited for a minute", () => {
    const sending = new SendingHealth(clock);
    sending.noteWaiting("0x01", "0xaa", WAITING);
    expect(sending.describe()).to.equal(false);

    clock.ms += 60_000;
    sending.noteWaiting("0x01", "0xaa", WAITING);
    expect(sending.describe()).to.include("no block has, at a tip of 1 gwei");
  });
});
