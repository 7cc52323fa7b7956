import { expect } from "chai";
import type { Result } from "ethers";
import { GATED_CALL } from "../../fixtures/aDaoWithCanceller.ts";
import { readRefusal } from "../../fixtures/aGate.ts";
import type { GateFile } from "../../fixtures/aGate.ts";
import { FILE } from "../../fixtures/aTrial.ts";
import { GREEN } from "../../fixtures/anExample.ts";
import { PERIODS } from "../../fixtures/anExistingDao.ts";
import { encodeSeating, listGateCalls } from "../../fixtures/deployCanceller.ts";
import { withHash } from "../../fixtures/deployGovernance.ts";
import { withCodeOf } from "../../fixtures/releasedCode.ts";
import { usePlace } from "../stages.ts";
import { aDraftedGate, switchOn } from "./gates.ts";
import type { DraftedGate } from "./gates.ts";

const DAO_CALLS = "deployments/trial/dao-proposal/calls.json";

/** An active gate, and a drain that has missed its raised quorum and waits unqueued. */
async function meetDrain(gate: DraftedGate) {
  const { dao } = gate;
  const { old } = await switchOn(gate);

  const drain = await dao.propose([GATED_CALL]);
  await dao.untilVote(drain);
  await dao.vote(drain, dao.proposer);
  await dao.untilDecided(drain);

  const replace = (): void => {
    gate.set({ replaces: [old.target] });
  };
  return { old, drain, replace };
}

for (const version of ["4.5", "venus"] as const)
  describe(`An earlier release's canceller on the governor ${version}`, function () {
    this.timeout(600_000);
    const load = usePlace(aDraftedGate({ version, clock: "blocks" }));

    it("is recognised if it is of 0.9.0, is retired for its successor, and still cancels its drain", async () => {
      const gate = await load();
      const { old, drain, replace } = await withCodeOf("0.9.0", () => meetDrain(gate));
      const address = await old.getAddress();
      await gate.expectLive();
      expect(await gate.deploy("deployer")).to.contain("Nothing is left");

      gate.edit((file) => (file.canceller.limits["quorumBps"] = 400_00));
      expect(await readRefusal(gate.deploy("deployer"))).to.contain(
        `add "${address}" to the list "replaces"`,
      );

      const committee = gate.readAddress("Committee");
      replace();
      expect(await gate.deploy("deployer"))
        .to.match(/\b1 of \d transactions are open/)
        .and.not.contain("also proposes");
      expect(gate.readAddress("Committee")).to.equal(committee);
      expect(gate.readProposal().titles.at(-1)).to.equal(`Retire the canceller ${address}`);
      expect(await gate.run("review", DAO_CALLS, "--governor", gate.governor)).to.contain(
        "it keeps gating earlier proposals",
      );

      await gate.enact();
      await gate.expectLive();
      expect((await (await gate.readCanceller()).riskLimits()).quorumBps).to.equal(400_00);
      await expect(old.cancel(drain.id, ...withHash(drain.call))).to.emit(old, "ProposalCancelled");
    });

    it("is refused if it is of 0.8.0, and no second gate is installed beside it", async () => {
      const gate = await load();
      await withCodeOf("0.8.0", () => switchOn(gate));
      expect(await readRefusal(gate.check())).to.contain("is older than release 0.9.0");

      gate.write("second.json", gate.read(FILE));
      expect(await readRefusal(gate.run("deploy", "--parameters", "second.json"))).to.contain(
        "gates this governor already",
      );
    });
  });

describe("npx breakwater deploy with a canceller in replaces", function () {
  this.timeout(600_000);
  const load = usePlace(aDraftedGate({ version: "5", clock: "seconds" }));

  it("lets the chain decide which canceller stands, whichever replacement is written, withdrawn or passed", async () => {
    const gate = await load(meetDrain);
    const { connection, dao, old } = gate;
    const oldLimit = Number((await old.riskLimits()).quorumBps);
    const created = new Set([await old.getAddress()]);

    /** Runs `deploy` on this file. Afterwards the nodes must know of every canceller that is active. */
    async function deployWith(quorumBps: number, replaces?: unknown): Promise<string> {
      gate.edit((file) => {
        Object.assign(file, { replaces: replaces === undefined ? [] : [replaces] });
        file.canceller.limits["quorumBps"] = quorumBps;
      });
      const said = await gate.deploy("deployer");
      created.add(gate.addressOf("RiskCanceller"));

      const { proposals } = (await gate.writeConfig(0)) as { proposals: object };
      for (const address of created) {
        const canceller = await connection.ethers.getContractAt("RiskCanceller", address);
        if (await canceller.isActive()) expect(JSON.stringify(proposals)).to.contain(address);
      }
      return said;
    }

    await deployWith(400_00, old.target);
    const first = { address: gate.addressOf("RiskCanceller"), ...gate.readProposal() };
    expect(await readRefusal(gate.check()))
      .to.contain("the new canceller is off")
      .and.not.contain("the gate is off");

    await deployWith(350_00, old.target);
    const second = { address: gate.addressOf("RiskCanceller"), ...gate.readProposal() };
    expect(created.size).to.equal(3);
    expect(await readRefusal(deployWith(350_00))).to.contain(
      `add "${await old.getAddress()}" to the list "replaces"`,
    );
    expect(await deployWith(oldLimit)).to.contain("Nothing is left");
    expect(gate.addressOf("RiskCanceller")).to.equal(old.target);

    await dao.enact(first.actions, first.description);
    expect(await readRefusal(deployWith(oldLimit))).to.contain(
      `The canceller ${first.address} cannot change`,
    );
    expect(await deployWith(400_00)).to.contain("Nothing is left");
    expect(await deployWith(400_00, old.target)).to.contain("Nothing is left");
    expect(gate.addressOf("RiskCanceller")).to.equal(first.address);

    await dao.enact(second.actions.slice(0, -1), second.description);
    expect(await readRefusal(deployWith(350_00))).to.contain(`add "${first.address}" to the list "replaces"`);
  });

  it("is reviewed as no end of the gate, and a weakening of the waiting successor is Strict", async () => {
    const gate = await load(meetDrain);
    const { connection, dao, old, readCanceller, replace } = gate;
    const { governor } = gate;
    await connection.networkHelpers.mine(7_300);
    replace();
    await gate.deploy("deployer");

    expect(await gate.run("review", DAO_CALLS, "--governor", governor))
      .to.contain("it keeps gating earlier proposals")
      .and.not.contain("Changes the treasury");

    const next = await readCanceller();
    const weaker = { elevatedQuorumBps: 100_00, strictQuorumBps: 100_00 };
    const settings = { ...((await next.riskSettings()) as unknown as Result).toObject(), ...weaker };
    gate.write("weaken.json", {
      targets: [next.target],
      values: ["0"],
      calldatas: [next.interface.encodeFunctionData("setRiskSettings", [settings as never])],
      description: "# Tune the voting rules\nSet the quorum of the risk classes in the new canceller.",
    });
    expect(await gate.run("review", "weaken.json", "--governor", governor)).to.contain(
      "Strict. The rules give it 100.0 %",
    );

    await dao.enact((await listGateCalls(dao, old)).retire);
    expect(await readRefusal(gate.check())).to.contain("the DAO has retired the gate");
  });

  it("prints a record for each canceller that exempts a proposal, after which none of them can cancel it", async () => {
    const gate = await load(meetDrain);
    const { dao, old, enact, readCanceller, replace } = gate;
    replace();
    await gate.deploy("deployer");
    await enact();

    const next = await readCanceller();
    const retirement = await dao.propose((await listGateCalls(dao, next)).retire, "# Retire");
    await dao.voteAndQueue(retirement, dao.proposer);
    const operation = (await dao.timelock.queryFilter(dao.timelock.filters.CallScheduled())).at(-1)!.args.id;
    for (const canceller of [old, next]) await canceller.cancelById.staticCall(retirement.id, operation);

    const said = await gate.run("review", "--governor", gate.governor, String(retirement.id));
    for (const [, to, data] of said.matchAll(/to\s+(0x[0-9a-f]{40}),\s+data\s+(0x[0-9a-f]+)/g))
      await dao.stranger.sendTransaction({ to: to!, data: data! });

    for (const canceller of [old, next])
      await expect(canceller.cancelById(retirement.id, operation)).to.be.revertedWithCustomError(
        canceller,
        "ProposalIsExempt",
      );
  });

  it("refuses a successor while a canceller that the file does not name would go on gating", async () => {
    const gate = await load(meetDrain);
    const { dao, old, enact, readCanceller, replace } = gate;
    replace();
    await gate.deploy("deployer");
    await enact();

    const next = await readCanceller();
    const [activation] = (await listGateCalls(dao, old)).install;
    await dao.enact([activation!, ...(await listGateCalls(dao, next)).retire], "Back to the first");
    gate.edit((file) => Object.assign(file, { replaces: [next.target] }));

    expect(await readRefusal(gate.deploy("deployer"))).to.contain(
      `${await old.getAddress()} gates this governor already`,
    );
  });
});

describe("npx breakwater deploy with a canceller in a guardian's seat", function () {
  this.timeout(600_000);
  const load = usePlace(aDraftedGate({ version: "compound", clock: "blocks" }));

  it("refuses a second deployment while the first gates a vote, and then lets it share the guardian's seat", async () => {
    const gate = await load(meetDrain);
    const { connection, dao, old, drain } = gate;
    const deploySecond = (): Promise<string> =>
      gate.run("deploy", "--parameters", "second.json", "--key", "file://deployer.key", "--send");
    const file = gate.read(FILE) as GateFile;
    gate.write("second.json", { ...file, replaces: [old.target] });

    const refusal = `${await old.getAddress()} gates this governor already, with the scores of another deployment`;
    expect(await readRefusal(gate.run("draft", "--governor", gate.governor))).to.contain(refusal);
    await dao.enact((await listGateCalls(dao, old)).retire);
    await dao.advanceTo((await old.gatedUntil()) + 1n);
    expect(await readRefusal(deploySecond())).to.contain(refusal);

    await connection.networkHelpers.mine(PERIODS.blocks[1]);
    await deploySecond();
    const { calls } = gate.read("deployments/second/dao-proposal/calls.json") as {
      calls: { to: string; data: string }[];
    };
    await dao.enact(calls.map(({ to, data }) => ({ target: to, data })));

    expect(await gate.run("check", "--parameters", "second.json")).to.match(GREEN);
    expect(await readRefusal(gate.deploy("deployer"))).to.contain("gates this governor already");
    const seat = await gate.readSeat();
    expect([await seat.isHeld(), await seat.guardian()]).to.deep.equal([true, dao.guardian.address]);
    await expect(old.cancel(drain.id, ...withHash(drain.call))).to.emit(old, "ProposalCancelled");
  });

  it("leaves the old canceller off, and the time without a gate free, if the DAO takes its seat back meanwhile", async () => {
    const gate = await load(meetDrain);
    const { dao, old, enact, readCanceller, replace } = gate;
    replace();
    await gate.deploy("deployer");

    await dao.enact([encodeSeating(dao, dao.guardian.address)]);
    const free = await dao.propose([GATED_CALL], "Without a gate");
    await gate.deploy("deployer");
    await enact();

    await gate.expectLive();
    expect([await old.isActive(), await (await readCanceller()).isGated(free.id)]).to.deep.equal([
      false,
      false,
    ]);
  });
});
