import { expect } from "chai";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import {
  deployGovernedChain,
  startGovernedCommittee,
} from "../../../fixtures/committee/aGovernedCommittee.ts";
import type { GovernedChain, GovernedCommittee } from "../../../fixtures/committee/aGovernedCommittee.ts";
import { aLendingPool } from "../../pool/aLendingPool.ts";

/** WETH has an LTV of 80 % and a liquidation threshold of 83 %. None of these makes a loan liquidatable. */
const TERMS = {
  "a lower threshold": [80_00, 82_90],
  "a higher threshold": [80_00, 84_00],
  "a lower LTV": [78_00, 83_00],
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

  /** The proposals whose scores are flagged, if the members search for borrowers from this block on. */
  async function listDegraded(fromBlock: number): Promise<string[]> {
    const { pool, configurator, tokens } = lending.aave;
    const pools = [{ pool: await pool.getAddress(), assets: {}, fromBlock }];
    const target = await configurator.getAddress();
    const degraded: string[] = [];
    committee = await startGovernedCommittee(world, [0, 1, 2, 3, 4], () => ({ config: { pools } }));

    for (const [title, [ltv, threshold]] of Object.entries(TERMS)) {
      const terms = [tokens["WETH"]!, ltv, threshold, 105_00] as const;
      const data = configurator.interface.encodeFunctionData("configureReserveAsCollateral", terms as never);
      const proposal = await world.dao.propose([{ target, data }], `# Give WETH ${title}`);
      const readScore = async () => (await world.proposalOracle.score(proposal.marketId))[0];

      const round = await world.beginVote(proposal);
      await eventually("the proposal is scored", async () => (await readScore()).round === round);
      if ((await readScore()).degraded) degraded.push(title);
    }

    return degraded;
  }

  it("flag no score where they know all loans", async () => {
    expect(await listDegraded(0)).to.deep.equal([]);
  });

  it("flag the score of a lower threshold, and no other, where they miss loans", async () => {
    expect(await listDegraded(afterLoans)).to.deep.equal(["a lower threshold"]);
  });
});
