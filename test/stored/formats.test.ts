// The files of each release were written by that release, most of them on the chain of its `dev`. Their keys guard nothing.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { build } from "esbuild";
import { ZeroHash, computeAddress } from "ethers";
import { readMember } from "../../committee/commands/keys.ts";
import { hasSeat, loadConfig } from "../../committee/config.ts";
import { readOrder, signerOfOrder } from "../../committee/consensus/orders/order.ts";
import { readProposalFile } from "../../committee/proposing/file/proposal-file.ts";
import { readWishes } from "../../committee/proposing/wishes.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { loadSigningKey } from "../../committee/lib/keys/keystore.ts";
import type { TimelineEntry } from "../../committee/page/timeline/types.ts";
import { voteOf } from "../../committee/page/vote.ts";
import { openNotes } from "../../committee/pool/store.ts";
import { parseSnapshot } from "../../committee/proposals/snapshot.ts";
import { loadModel } from "../../committee/scoring/inference/model.ts";
import { readBook } from "../../scripts/assess/book.ts";
import { readRecording } from "../../scripts/demo/page.ts";
import { readRecord } from "../../scripts/deploy/engine/record.ts";
import { readNetworkParameters } from "../../scripts/deploy/network-parameters.ts";
import { readCard } from "../../scripts/evaluation/card.ts";
import { planReplay } from "../../scripts/rehearse/saved-run.ts";
import { useSamples } from "./samples.ts";

const POOL = "0xa70bf5d163b8fcb40cfed1c24251ed6912b90336";

/** What each release's files say. */
const RELEASES = {
  "0.9.0": {
    governor: "0x054d4bb12d5b454e6fe8a4e1d10299005390352f",
    watchedGovernor: "0x054d4bb12d5b454e6fe8a4e1d10299005390352f",
    signed: {
      domain: "0x5ee4ff8c4e187e66c03c1a5904e5c082c743c6f99d5d66f41954e0a63803c9f7",
      signer: "0xdcbfe7af9fdf01944870290881fc76f29598d090",
      round: 499_792n,
      digest: "0x1a0d63ef31a8395e735e0342b2468afa544446513120a15ddca7925c3cc97fb3",
    },
    orderSigner: "0xb395c11b2e52fe135b03499dd971d3312bf4ae8d",
    lastNonce: 3,
    timeline: { length: 54, action: "Froze LINK." },
    recordedHours: 10,
  },
  "0.10.0": {
    governor: "0xcb6a12880ab5e671a4a977ee94ac581cff484084",
    watchedGovernor: "0x720472c8ce72c2a2d711333e064abd3e6bbeadd3",
    signed: {
      domain: "0xbd768be13208e8af0e31d8f413e08e932bc579ca3a8f39a72546ac99091f20de",
      signer: "0x86682a6390e8069a3e329cf13954f40e0d24b5f9",
      round: 499_909n,
      digest: "0x34f82941e2cee6cb2a46e0c7363ee43516a727fabc6757716877f9a6d8e3caef",
    },
    orderSigner: "0xb772d456211e566f2fd111cd1444aec5b6785472",
    lastNonce: 8,
    timeline: { length: 51, action: "Raised an alert about LINK." },
    recordedHours: 3,
  },
} as const;

for (const [release, sample] of Object.entries(RELEASES))
  describe(`What users of ${release} have stored`, function () {
    this.timeout(60_000);
    const { locate, inFolder, openStore, postQueued } = useSamples(release);

    it("opens as a member's store, which still refuses to sign a round twice", () => {
      const member = openStore("member.sqlite");
      const { digest, ...signed } = sample.signed;

      expect(member.claim({ ...signed, digest: ZeroHash as Hex, observation: {} })).to.equal(digest);
      expect(member.observationsOf(signed.round)).to.have.length(4);
      expect(JSON.parse(member.groundsOf(signed.round)!)).to.have.property("markets");
      expect(member.lastSent("home")?.nonce).to.equal(sample.lastNonce);
      expect(member.borrowersOf(POOL)?.accounts.size).to.equal(42);
    });

    it("opens as the proposals that a member has scored", () => {
      const member = openStore("member.sqlite");
      const titles = member.scoredProposals(10).map((marketId) => {
        const snapshot = parseSnapshot(JSON.parse(member.proposalScore(marketId)!.snapshot));

        return voteOf(snapshot, sample.governor, marketId).title;
      });

      expect(titles).to.have.members(["Raise the LTV of WBTC", "Set the reserve factor of USDC"]);
    });

    it("opens as the timeline", () => {
      const entries = openStore("member.sqlite").openTimeline<TimelineEntry>().list({}, 100);

      expect(entries).to.have.length(sample.timeline.length);
      expect(entries.map(({ action }) => action)).to.include(sample.timeline.action);
    });

    it("opens as a watch's state", () => {
      const told = openNotes<{ class: string }>(
        openStore("watch.sqlite"),
        sample.watchedGovernor,
        "proposals told to the webhook",
      );

      expect([...told.all.values()].map((one) => one.class)).to.have.members(["Low", "Strict"]);
    });

    it("opens as queued alerts, which are then posted in their order", async () => {
      const taken = await postQueued("seatless.json", "watch.sqlite", 2);

      expect(taken.join()).to.match(/is under way\. Low\..*is under way\. Strict\./s);
    });

    it("opens as node.json with a seat and without", () => {
      const [seated, seatless] = [locate("node.json"), locate("seatless.json")].map(loadConfig);

      expect([hasSeat(seated!), hasSeat(seatless!)]).to.deep.equal([true, false]);
      for (const config of [seated, seatless])
        expect(config?.pools.map(({ pool }) => pool)).to.deep.equal([POOL]);
    });

    it("opens as a keystore, and its member.json", async () => {
      writeFileSync(inFolder("password"), "a password for tests\n");
      const key = await loadSigningKey(
        "report key",
        `keystore://${locate("keys/report.json")}`,
        inFolder("password"),
      );

      expect(computeAddress(key).toLowerCase()).to.equal(readMember(locate("keys/member.json")).signer);
    });

    it("opens as a signed order", () => {
      const { domain, order, reason, signature } = readOrder(locate("order.json"));

      expect([order.rung, reason]).to.deep.equal(["freeze", "The feed is manipulated."]);
      expect(signerOfOrder(domain, order, signature)).to.equal(sample.orderSigner);
    });

    it("opens as parameters, and the record of their deployment", () => {
      const { chainId, governance } = readNetworkParameters(locate("parameters.json"));

      expect([chainId, typeof governance]).to.deep.equal([31_337, "object"]);
      expect(readRecord(locate("."), 31_337)).to.include({ chainId: 31_337, fromBlock: 7_363 });
    });

    it("opens as a recording", () => {
      const lines = readRecording(locate("run.jsonl.gz"));

      expect(lines.filter(({ kind }) => kind === "hour")).to.have.length(sample.recordedHours);
      expect(lines.at(-1)?.kind).to.equal("end");
    });

    it("opens as a saved book", () => {
      const [subject] = readBook(locate("book.csv"), { pool: undefined, rules: undefined });

      expect(subject?.loans).to.have.length(38);
    });

    it("opens as a proposal's lines, and its calls", () => {
      expect(readWishes(locate("proposal.txt")).wishes).to.have.length(1);
      expect(readWishes(locate("proposal.txt")).wishes[0]).to.include({
        asset: "LINK",
        parameter: "ltv",
        value: 66_00n,
      });
      expect(readProposalFile(locate("calls.json")).actions).to.have.length(2);
    });

    it("opens as an own model, and its card", async () => {
      const model = await loadModel(locate("own-model"));
      await model.close();

      expect(readCard(locate("own-model")))
        .to.have.nested.property("model.hashes")
        .that.includes(model.sha256);
    });

    it("opens as the answers that a failed rehearsal has saved", () => {
      const { options, drills, answers } = planReplay(locate("answers.json.gz"), undefined, []);

      expect([options.governor, drills]).to.deep.equal([sample.governor, ["proposals"]]);
      expect(answers?.rows).to.have.length(2);
    });

    it("opens as a draft's link", async () => {
      const outfile = inFolder("link.mjs");
      const entryPoints = [join(import.meta.dirname, "../../app/propose/link.tsx")];
      await build({ entryPoints, outfile, bundle: true, format: "esm" });

      const { decodeForm } = (await import(outfile)) as { decodeForm: (code: string) => unknown };
      expect(decodeForm(readFileSync(locate("draft-link.txt"), "utf8").trim())).to.deep.equal({
        governor: sample.governor,
        pool: POOL,
        title: "Raise LINK’s LTV",
        text: "As discussed.\nSee the forum.",
        lines: ["LINK's LTV to 66 %"],
        calls: "[]",
        notes: ["Check the price first."],
      });
    });
  });
