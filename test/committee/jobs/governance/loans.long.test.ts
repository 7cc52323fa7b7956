import { expect } from "chai";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import {
  deployGovernedChain,
  notesOf,
  startGovernedCommittee,
} from "../../../fixtures/committee/aGovernedCommittee.ts";
import type { GovernedChain, GovernedCommittee } from "../../../fixtures/committee/aGovernedCommittee.ts";
import { aLendingPool } from "../../pool/aLendingPool.ts";
import { call } from "../../proposals/aProposal.ts";

const TERMS = "configureReserveAsCollateral(address,uint256,uint256,uint256)";

/** Calls of the configurator, without their first argument, which is WETH. It has an LTV of 80 % and a threshold of 83 %. */
const CHANGES = {
  "a lower threshold": [TERMS, 80_00, 82_90, 105_00],
  "a higher threshold": [TERMS, 80_00, 84_00, 105_00],
  "a lower LTV": [TERMS, 78_00, 83_00, 105_00],
  "an e-mode": ["setAssetCollateralInEMode(address,uint8,bool)", 1, true],
} as const;

describe("Members who score new terms of an Aave pool", function () {
  this.timeout(300_000);
  let lending: Awaited<ReturnType<typeof aLendingPool>>;
  let world: GovernedChain;
  let committee: GovernedCommittee;
  let afterLoans: number;

  beforeEach(async () => {
    lending = await aLendingPool();
    afterLoans = await lending.connection.ethers.provider.getBlockNumber();
    world = await deployGovernedChain(lending.connection);

    await lending.aave.acl.addPoolAdmin(world.dao.timelock);
  });

  afterEach(() => committee.close());

  /** Proposes one call, and says whether the committee flags its score. */
  async function isDegraded(title: string, target: string, data: string): Promise<boolean> {
    const proposal = await world.dao.propose([{ target, data }], `# ${title}`);
    const readScore = async () => (await world.proposalOracle.score(proposal.marketId))[0];

    const round = await world.beginVote(proposal);
    await eventually("the proposal is scored", async () => (await readScore()).round === round);

    return (await readScore()).degraded;
  }

  /** The proposals whose scores are flagged, if the members search for borrowers from this block on. */
  async function listDegraded(fromBlock: number): Promise<string[]> {
    const { pool, configurator, tokens } = lending.aave;
    const pools = [{ pool: await pool.getAddress(), assets: {}, fromBlock }];
    const target = await configurator.getAddress();
    const degraded: string[] = [];
    committee = await startGovernedCommittee(world, [0, 1, 2, 3, 4], () => ({ config: { pools } }));

    for (const [title, [signature, ...values]] of Object.entries(CHANGES)) {
      const data = call(signature, tokens["WETH"], ...values);
      if (await isDegraded(`Give WETH ${title}`, target, data)) degraded.push(title);
    }

    return degraded;
  }

  it("flag no score where they know all loans", async () => {
    expect(await listDegraded(0)).to.deep.equal([]);
  });

  it("flag only what may make a loan liquidatable where they miss loans, and say why", async () => {
    expect(await listDegraded(afterLoans)).to.deep.equal(["a lower threshold", "an e-mode"]);

    const sentences = notesOf(committee.nodes.get(0)!).flatMap((note) => note.sentences);
    expect(sentences.join()).to.match(/fixes no class, because not all loans of 0x\w+ could be valued/);
  });

  it("flag a call to a feed alone, although the DAO has never called its pool", async () => {
    const { ethers, networkHelpers } = lending.connection;
    const { pool, oracle, tokens } = lending.aave;
    const timelock = await world.dao.timelock.getAddress();
    const now = await networkHelpers.time.latest();

    const feed = await ethers.deployContract("ReplayFeed", ["Ether", 8, timelock]);
    await networkHelpers.setBalance(timelock, 10n ** 18n);
    await feed.connect(await ethers.getImpersonatedSigner(timelock)).push([200_00000000n], [now]);
    await oracle.setAssetSources([tokens["WETH"]!], [feed]);

    const config = { pools: [{ pool: pool.target, assets: {}, fromBlock: afterLoans }] };
    committee = await startGovernedCommittee(world, [0, 1, 2, 3, 4], () => ({ config }));

    const halving = feed.interface.encodeFunctionData("push", [[100_00000000n], [now + 1]]);
    expect(await isDegraded("Halve the price of WETH", await feed.getAddress(), halving)).to.equal(true);
  });
});
