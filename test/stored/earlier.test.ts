// What releases before 0.9.0 stored. Each store, the order, the keystore and the book were written by that release's own code,
// from made-up values. The recordings and the model are those that it shipped, and 0.5.0's recording is an excerpt. Each
// node.json and calls.json is an example that its release accepted. The keys guard nothing.
import { writeFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { expect } from "chai";
import { computeAddress, id } from "ethers";
import { hasSeat, loadConfig } from "../../committee/config.ts";
import { readOrder, signerOfOrder } from "../../committee/consensus/orders/order.ts";
import { readProposalFile } from "../../committee/proposing/file/proposal-file.ts";
import type { Note } from "../../committee/jobs/tripwires/freeze-note.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { fromJson } from "../../committee/lib/json.ts";
import { loadSigningKey } from "../../committee/lib/keys/keystore.ts";
import type { TimelineEntry } from "../../committee/page/timeline/types.ts";
import { openNotes } from "../../committee/pool/store.ts";
import { parseSnapshot } from "../../committee/proposals/snapshot.ts";
import { loadModel } from "../../committee/scoring/inference/model.ts";
import { StoreError } from "../../committee/store/database.ts";
import { STORE_VERSION } from "../../committee/store/migrations.ts";
import { openSqliteStore } from "../../committee/store/sqlite.ts";
import type { Store } from "../../committee/store/sqlite.ts";
import { readBook } from "../../scripts/assess/book.ts";
import { useSamples } from "./samples.ts";

const anAddress = (digits: string): Hex => `0x${digits.repeat(20)}`;
const hash = (name: string): Hex => id(name) as Hex;

const ORACLE = "0x0000000000000000000000000000000000000001";
const POOL = anAddress("b0");
const STORE_VERSIONS = { "0.2.0": 5, "0.3.0": 8, "0.4.0": 10, "0.5.0": 10, "0.7.0": 11, "0.8.0": 11 };

describe("What users of earlier releases have stored", function () {
  this.timeout(60_000);
  const samples = useSamples(".");
  const { locate, inFolder, open } = samples;

  const copyStore = (release: string): string => samples.copyStore(`${release}/member.sqlite`);
  const openStore = (release: string): Store => open(copyStore(release));

  function query(file: string, sql: string): unknown[] {
    const db = new DatabaseSync(file);
    const rows = db.prepare(sql).all();
    db.close();

    return rows.flatMap(Object.values);
  }

  const describeSchema = (file: string): unknown[] =>
    query(file, "SELECT type || ' ' || name FROM sqlite_schema ORDER BY name");

  for (const [release, version] of Object.entries(STORE_VERSIONS))
    it(`opens as a store of ${release}, which still refuses to sign a round twice`, () => {
      const file = copyStore(release);
      expect(query(file, "PRAGMA user_version")).to.deep.equal([version]);

      const member = open(file);
      const claim = { domain: hash("domain"), signer: anAddress("51"), round: 7n, observation: {} };
      const other = { ...claim, digest: hash("other"), marketId: hash("proposal") };
      expect([member.claim(other), member.claimProposal(other)]).to.deep.equal([
        hash("signed"),
        hash("signed"),
      ]);
      expect(member.lastSent("home")).to.include({ nonce: 3, hash: hash("sent") });
      expect(member.observationsOf(7n)).to.have.length(1);

      const { snapshot, explanationRoot } = member.proposalScore(hash("proposal"))!;
      expect(hash(snapshot), "the snapshot's hash").to.equal(explanationRoot);
      expect(parseSnapshot(JSON.parse(snapshot)).dao).to.equal("Harbour");
      expect(member.proposalSnapshots(hash("proposal"), 0n)).to.deep.equal([{ round: 7n, snapshot }]);
    });

  it("has the tables, indices and triggers of a new store afterwards", () => {
    const fresh = inFolder("fresh.sqlite");
    openSqliteStore(fresh).close();

    for (const release of [...Object.keys(STORE_VERSIONS), "0.9.0", "0.10.0"]) {
      const file = copyStore(release);
      openSqliteStore(file).close();

      expect(describeSchema(file), release).to.deep.equal(describeSchema(fresh));
      expect(query(file, "PRAGMA user_version")).to.deep.equal([STORE_VERSION]);
    }
  });

  it("stays as it was, and unlocked, where the last step of a migration fails", () => {
    const file = copyStore("0.4.0");
    query(file, "DROP TABLE past");
    const before = describeSchema(file);

    expect(() => openSqliteStore(file)).to.throw(StoreError, "no such table: past");
    expect(describeSchema(file)).to.deep.equal(before);
    expect(query(file, "PRAGMA user_version")).to.deep.equal([10]);
    expect(query(file, "SELECT count(*) FROM borrowers")).to.deep.equal([3]);
  });

  for (const release of ["0.3.0", "0.4.0"])
    it(`opens as the compressed texts of ${release}`, () => {
      const member = openStore(release);

      expect([member.groundsOf(7n), member.pastOf(ORACLE)]).to.deep.equal(['{"asset":"é"}', "[1]"]);
    });

  it("opens beside a damaged text, which fails only its reader", () => {
    const file = copyStore("0.3.0");
    query(file, "UPDATE past SET json = x'ffff'");
    const member = open(file);

    expect(member.groundsOf(7n)).to.equal('{"asset":"é"}');
    expect(() => member.pastOf(ORACLE)).to.throw();
  });

  it("opens as notes, apart from the borrowers of a pool and of a market", () => {
    const member = openStore("0.4.0");

    expect([...openNotes(member, POOL, "first block").all]).to.deep.equal([[POOL, 12n]]);
    expect(member.borrowersOf(hash(`first block of ${POOL}`))).to.equal(null);
    expect(member.borrowersOf(POOL)).to.deep.equal({
      upTo: 0n,
      accounts: new Map([[anAddress("01"), null]]),
    });
    expect(member.borrowersOf(hash("market"))?.accounts.has(anAddress("02"))).to.equal(true);
  });

  for (const [release, later] of [
    ["0.5.0", []],
    ["0.7.0", [{ at: 1_100, ratio: 0.5, cover: 1 }]],
  ] as const)
    it(`opens as a freeze and a lifting of ${release}`, () => {
      const { all } = openNotes<Note>(openStore(release), ORACLE, "freezes");
      const standing = { at: 1_000, ratio: 0.6, cover: 1 };

      expect(all.get(hash("frozen"))?.frozen).to.deep.equal({
        marketId: hash("market"),
        block: { number: 80n, hash: hash("block"), timestamp: 1_000n },
        standing,
        later,
        seenAt: null,
      });
      expect(all.get(hash("lifted"))).to.deep.equal({ frozen: null, accepted: standing });
    });

  it("opens as a watch's state", () => {
    const { all } = openNotes(openStore("0.7.0"), anAddress("90"), "proposals told to the webhook");

    expect([...all.values()]).to.deep.equal([
      { class: "Strict", quorum: 80_000n, execution: false, end: null },
    ]);
  });

  it("opens as a timeline, whose past is read again for its losses", () => {
    const timeline = openStore("0.8.0").openTimeline<TimelineEntry>();
    const entries = timeline.list({ pool: POOL, asset: anAddress("a0") }, 10);

    expect(entries.map(({ action }) => action)).to.deep.equal(["Raised an alert about LINK."]);
    expect(fromJson(timeline.readProgress()!)).to.deep.equal({
      sources: { [POOL]: { role: "pool", pool: POOL, protocol: "aave" } },
      first: 91n,
      firstTime: 100,
      next: 90n,
    });
  });

  it("goes on with a timeline that has its losses", () => {
    const file = copyStore("0.9.0");
    const [json] = query(file, "SELECT json FROM timeline_progress");
    const { lossesNext, ...progress } = fromJson(json as string) as { lossesNext: bigint; next: bigint };
    const store = open(file);

    expect(lossesNext).to.equal(progress.next);
    expect(fromJson(store.openTimeline().readProgress()!)).to.deep.equal(progress);
  });

  it("opens as queued alerts, which are then posted in their order", async () => {
    const taken = await samples.postQueued("0.5.0/node.json", "0.5.0/member.sqlite", 2);

    expect(taken).to.deep.equal(["The price of LINK is wrong.", "LINK is frozen."]);
  });

  it("opens as node.json, where `true` names version 1 of the forecasters", () => {
    expect(loadConfig(locate("0.2.0/node.json"))).to.include({ member: 0, withForecasters: false });
    expect(loadConfig(locate("0.5.0/node.json"))).to.include({ member: 0, withForecasters: 1 });
  });

  it("opens as node.json without a seat", () => {
    const config = loadConfig(locate("0.6.0/seatless.json"));

    expect(hasSeat(config)).to.equal(false);
    expect(config).to.nested.include({ "pools[0].pool": POOL, "deleverager.address": anAddress("22") });
  });

  it("opens as a keystore, and an order that its key has signed", async () => {
    const password = inFolder("password");
    writeFileSync(password, "a password for tests\n");
    const key = await loadSigningKey("report key", `keystore://${locate("0.2.0/report.json")}`, password);
    const { domain, order, signature } = readOrder(locate("0.2.0/order.json"));

    expect(order.rung).to.equal("freeze");
    expect(signerOfOrder(domain, order, signature)).to.equal(computeAddress(key).toLowerCase());
  });

  it("opens as a saved book", () => {
    const [subject] = readBook(locate("0.4.0/book.csv"), { pool: undefined, rules: undefined });

    expect(subject?.loans).to.have.length(40);
  });

  it("opens as a proposal's calls", () => {
    const { chainId, actions } = readProposalFile(locate("0.4.0/calls.json"));

    expect(chainId).to.equal(31_337);
    expect(actions.map(({ target, value }) => [target, value])).to.deep.equal([
      [POOL, 0n],
      [anAddress("a0"), 5n],
    ]);
  });

  it("opens as an own model", async () => {
    const model = await loadModel(locate("0.7.0/own-model"));
    await model.close();

    expect(model.manifest.id).to.equal("har-lstm-12h-20");
  });
});
