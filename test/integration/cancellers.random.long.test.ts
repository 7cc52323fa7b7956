// Several cancellers on one governor, after any order of replacements, retirements and revocations.
import { expect } from "chai";
import type { Result } from "ethers";
import { network } from "hardhat";
import { openSubject } from "../../scripts/deploy/commands/check-subject.ts";
import { GATE_PART } from "../../scripts/deploy/checks/deployment.ts";
import { createRandom } from "../../scripts/simulation/random.ts";
import { GATED_CALL } from "../fixtures/aDaoWithCanceller.ts";
import { aGateFolder } from "../fixtures/aGate.ts";
import type { GateFile, GateFolder, GateProposal } from "../fixtures/aGate.ts";
import { FILE } from "../fixtures/aTrial.ts";
import { PERIODS, deployExistingDao } from "../fixtures/anExistingDao.ts";
import type { DaoKind } from "../fixtures/anExistingDao.ts";
import { encodeSeating, listGateCalls } from "../fixtures/deployCanceller.ts";
import { withHash } from "../fixtures/deployGovernance.ts";
import type { Action } from "../fixtures/deployGovernance.ts";
import { hasSeat } from "../fixtures/deployGovernorOfKind.ts";

const STEPS = 16;
/** One governor for each kind of canceller. */
const RUNS: readonly (readonly [seed: number, kind: DaoKind])[] = [
  [1, { version: "5", clock: "seconds" }],
  [3, { version: "compound", clock: "blocks" }],
];

type Subject = Awaited<ReturnType<typeof openSubject>>;

/** What one pass says about the gate. */
async function readGate({ findDifferences }: Subject): Promise<string> {
  for await (const { what, differences } of findDifferences())
    if (what === GATE_PART) return differences.join("; ");

  throw new Error("The pass says nothing about the gate.");
}

/** A DAO with an active gate and two rival successors that wait for their votes, and everything that it and its deployer can do next. */
async function aChangingGate(kind: DaoKind, seed: number) {
  const connection = await network.create();
  const dao = await deployExistingDao(connection, kind);
  const gate = await aGateFolder(connection);
  const random = createRandom(seed);
  const choose = <Item>(items: readonly Item[]): Item => items[Math.floor(random.uniform() * items.length)]!;

  const created: string[] = [];
  const written: GateProposal[] = [];
  const connect = (address: string) => connection.ethers.getContractAt("RiskCanceller", address);
  let votes = 0;

  /** A proposal that was written for an earlier state may revert, and then changes nothing. */
  async function enact(actions: readonly Action[]): Promise<void> {
    const before = await connection.networkHelpers.takeSnapshot();
    await dao.enact(actions, `Vote ${(votes += 1)}`).catch(() => before.restore());
  }

  async function deploy(replaces?: string): Promise<void> {
    const said = await gate.deploy("deployer").catch(String);
    if (!said.includes("dao-proposal")) return;

    const proposal = gate.readProposal();
    const retired = proposal.titles.filter((title) => title.startsWith("Retire"));
    expect(retired, "what deploy retires").to.deep.equal(
      retired.map(() => `Retire the canceller ${replaces}`),
    );

    written.push(proposal);
    const address = gate.addressOf(hasSeat(kind) ? "SeatCanceller" : "RiskCanceller");
    if (!created.includes(address)) created.push(address);
  }

  async function replace(replaces = choose([undefined, ...created]), quorumBps?: number): Promise<void> {
    gate.edit((file) => {
      file.replaces = replaces === undefined ? [] : [replaces];
      if (quorumBps !== undefined) file.canceller.limits["quorumBps"] = quorumBps;
    });

    await deploy(replaces);
  }

  const callAny = (what: "install" | "retire" | "remove") => async (): Promise<void> =>
    enact((await listGateCalls(dao, await connect(choose(created))))[what]);

  const acts = {
    replace: () => replace(),
    replaceAndPass: async () => replace().then(() => enact(written.at(-1)!.actions)),
    passAny: () => enact(choose(written).actions),
    passInPart: () => enact(choose(written).actions.slice(0, -1)),
    install: callAny("install"),
    retire: callAny("retire"),
    remove: callAny("remove"),
    weaken: async () => {
      const canceller = await connect(choose(created));
      const live = ((await canceller.riskSettings()) as unknown as Result).toObject();
      const settings = { ...live, elevatedQuorumBps: 100_00, strictQuorumBps: 100_00 } as never;
      const data = canceller.interface.encodeFunctionData("setRiskSettings", [settings]);

      await enact([{ target: await canceller.getAddress(), data }]);
    },
    wait: () => connection.networkHelpers.mine(2 * PERIODS[kind.clock][1]),
    ...(hasSeat(kind) && { unseat: () => enact([encodeSeating(dao, dao.guardian.address)]) }),
  };

  /** Whether any canceller would cancel a drain that is proposed now, and passes at the normal quorum. */
  async function isDrainStopped(): Promise<boolean> {
    const before = await connection.networkHelpers.takeSnapshot();
    const drain = await dao.propose([GATED_CALL], "A drain");
    await dao.voteAndQueue(drain, dao.proposer);

    const tries = created.map(async (address) =>
      (await connect(address)).cancel.staticCall(drain.id, ...withHash(drain.call)),
    );
    const outcomes = await Promise.allSettled(tries);

    await before.restore();
    return outcomes.some(({ status }) => status === "fulfilled");
  }

  await gate.draft(await dao.governor.getAddress());
  await deploy();
  await enact(written[0]!.actions);

  const { limits } = (gate.read(FILE) as GateFile).canceller;
  for (const quorumBps of [400_00, limits["quorumBps"]]) await replace(created[0], quorumBps);
  expect(created).to.have.length(3);

  return { gate, isDrainStopped, chooseAct: () => choose(Object.entries(acts)) };
}

describe("check and deploy, whatever the DAO does with its cancellers", function () {
  this.timeout(900_000);
  const home = process.cwd();
  let folder: GateFolder;

  afterEach(async () => {
    process.chdir(home);
    await folder.close();
  });

  const open = (): Promise<Subject> => openSubject({ file: FILE, url: folder.url }, () => undefined);

  const checkFresh = (): Promise<string> => open().then(readGate);

  async function checkFreshWith(file: unknown): Promise<string> {
    const present = folder.read(FILE);
    folder.write(FILE, file);

    return checkFresh().finally(() => {
      folder.write(FILE, present);
    });
  }

  for (const [seed, kind] of RUNS)
    it(`tell the truth about the gate, and a watch agrees, on ${kind.version} with seed ${seed}`, async () => {
      const { gate, isDrainStopped, chooseAct } = await aChangingGate(kind, seed);
      folder = gate;
      process.chdir(gate.folder);

      const watchedFile = gate.read(FILE);
      const watch = await open();
      const history: string[] = [];
      const verdicts = new Set([await readGate(watch)]);

      for (let step = 0; step < STEPS; step += 1) {
        const [name, act] = chooseAct();
        history.push(name);
        await act();

        const said = await checkFresh();
        const context = `after ${history.join(", ")}, check says "${said}"`;
        verdicts.add(said);

        expect(await readGate(watch), context).to.equal(await checkFreshWith(watchedFile));

        const isStopped = await isDrainStopped();
        if (said.includes("the gate is off")) expect(isStopped, context).to.equal(false);
        if (!isStopped)
          expect(said, context).to.match(
            /the gate is off|has retired the gate|has not called activate|risk\.strictQuorumBps/,
          );
      }

      expect(verdicts.size, "different verdicts").to.be.above(3);
    });
});
