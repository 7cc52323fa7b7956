// The formats that are new in 0.10.0. Its node was stopped while a stuck feed had LINK frozen and held, an emergency order
// waited for signatures, and the webhook was down.
import { expect } from "chai";
import { expectNearly } from "../fixtures/nearly.ts";
import { PriceVerdicts } from "../../committee/jobs/tripwires/holds/prices.ts";
import type { Note } from "../../committee/jobs/tripwires/freeze-note.ts";
import { Incidents } from "../../committee/jobs/tripwires/incidents.ts";
import { OpenGaps } from "../../committee/jobs/tripwires/open-gaps.ts";
import { silentLogger } from "../../committee/lib/logger.ts";
import { openNotes } from "../../committee/pool/store.ts";
import { readLossFile } from "../../scripts/demo/incident/loss-file.ts";
import { readNetworkParameters } from "../../scripts/deploy/network-parameters.ts";
import { useSamples } from "./samples.ts";

const POOL = "0xa70bf5d163b8fcb40cfed1c24251ed6912b90336";
const LINK = "0xe1a83301ff828238105c26d7f622a17e46a50dd2";
const ORACLE = "0x8abdac336c3f074a4fd703833849709d221673f4";
const GUARDIAN = "0x44cf14d65c605401c2a39c01faa8f9d57a7fbe23";
const TRIPPED_AT = 1_799_676_338;

describe("What a node of 0.10.0 has stored in the middle of an incident", function () {
  this.timeout(60_000);
  const { openStore, postQueued } = useSamples("0.10.0");

  it("opens as that incident, which goes on with its beginning", () => {
    const incidents = new Incidents(openStore("member.sqlite"), silentLogger);
    const resumed = incidents.resume({ pool: POOL, asset: LINK, rule: "price-gap" }, TRIPPED_AT + 600);

    expect(resumed?.alert).to.include({ name: "LINK", block: 7_750, time: TRIPPED_AT, isFrozen: true });
  });

  it("opens as the freeze, its open gap, and the error that its hold rests on", () => {
    const store = openStore("member.sqlite");
    const [freeze] = openNotes<Note>(store, ORACLE, "freezes").all.values();

    expect(freeze).to.nested.include({ "frozen.block.number": 7_753n, "accepted.ratio": 1 });
    expectNearly(freeze?.frozen?.standing.ratio, 0.648, 0.001);
    expect(new OpenGaps(store).isOpen({ pool: POOL, asset: LINK })).to.equal(true);
    expect(new PriceVerdicts(POOL, store).higherUsdOf(LINK)).to.equal(12.9628165);
  });

  it("opens as the order that waits", () => {
    const [orders] = openNotes<string>(
      openStore("member.sqlite"),
      GUARDIAN,
      "orders to approve",
    ).all.values();

    expect(JSON.parse(orders!)).to.have.length(1);
    expect(orders).to.contain("A drill.");
  });

  it("opens as the alerts that wait, which are then posted in their order", async () => {
    const taken = await postQueued("node.json", "member.sqlite", 9);

    expect(taken.join()).to.match(/The pool prices LINK.*a hold stops.*proposes an emergency order/s);
  });
});

describe("The other files that only 0.10.0 has stored", () => {
  const { locate } = useSamples("0.10.0");

  it("open as drafted parameters of version 2", () => {
    const { parameters, members, notices } = readNetworkParameters(locate("drafted.json"));

    expect([members.length, notices]).to.deep.equal([4, []]);
    expect(parameters).to.nested.include({ "holds.hoursPerWeek": 6, "bonds.token": "USDC" });
  });

  it("open as the figures of a loss", () => {
    expect(readLossFile(locate("incident.json"))).to.nested.include({ "asset.symbol": "rsETH" });
  });
});
