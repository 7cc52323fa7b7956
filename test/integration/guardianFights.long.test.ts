import { expect } from "chai";
import { network } from "hardhat";
import type { Fight } from "../fixtures/deployFight.ts";
import { deployFight } from "../fixtures/deployFight.ts";
import { RUNG } from "../fixtures/deployHooks.ts";

const connection = await network.create();
const { networkHelpers, ethers } = connection;
const fixture = () => deployFight(connection);

/** Two rounds of certainty fill a row, one of nothing arms the rung again: the most that scores can do. */
const lieOf = (round: number): number => (round % 3 === 0 ? 0 : 100_00);

interface Siege {
  readonly raises: number;
  readonly emergencies: number;
  readonly roundsHeld: number;
}

/** A quorum of liars does all it can to one market for `rounds` hours; the DAO undoes each raise `wait` rounds later. */
async function besiege(fight: Fight, symbol: string, rounds: number, wait: number): Promise<Siege> {
  const { suite, lie, rungOf, order, sign, undo } = fight;
  const { guardian, stranger } = suite;
  const from = await ethers.provider.getBlockNumber();
  const id = suite.idOf(symbol);
  let [raisedIn, roundsHeld] = [-1, 0];
  for (let round = 1; round <= rounds; ++round) {
    await lie(lieOf(round));
    await guardian.connect(stranger).trigger([id]);
    const spent = (await guardian.emergencyStateOf(id)).raisesLeft === 0n;
    if ((await rungOf(symbol)) === RUNG.none && !spent) {
      const given = await order(symbol);
      await guardian.connect(stranger).emergencyRaise(given, await sign(given));
    }
    if ((await rungOf(symbol)) === RUNG.none) continue;
    if (raisedIn < 0) raisedIn = round;
    if (round - raisedIn < wait) {
      ++roundsHeld;
      continue;
    }
    await undo(symbol);
    raisedIn = -1;
  }
  return {
    raises: (await guardian.queryFilter(guardian.filters.RungRaised(id), from)).length,
    emergencies: (await guardian.queryFilter(guardian.filters.EmergencyRaised(id), from)).length,
    roundsHeld,
  };
}

describe("A quorum of liars against the guardian's budgets, on the real Aave", function () {
  // A week of rounds, on a machine that may be busy with more than this.
  this.timeout(1_800_000);

  it("G5 G6 for 100 rounds against a DAO that undoes at once: three raises of a market, held for no round", async () => {
    const fight = await networkHelpers.loadFixture(fixture);
    const before = await fight.untouched();
    const siege = await besiege(fight, "WETH", 100, 0);
    console.info(
      `      100 rounds, undone at once: ${siege.raises} raises on scores, ${siege.emergencies} on orders, ` +
        `${siege.roundsHeld} rounds held.`,
    );
    expect(siege).to.deep.equal({ raises: 2, emergencies: 1, roundsHeld: 0 });
    expect(await fight.untouched()).to.deep.equal(before);
  });

  it("G5 G6 for a week against a DAO that waits out its timelock each time: three raises, at most 144 of 168 hours", async () => {
    const fight = await networkHelpers.loadFixture(fixture);
    const siege = await besiege(fight, "WETH", 168, 48);
    console.info(
      `      168 rounds, undone after 48: ${siege.raises} raises on scores, ${siege.emergencies} on orders, ` +
        `${siege.roundsHeld} rounds held.`,
    );
    expect(siege.raises + siege.emergencies).to.equal(3);
    expect(siege.roundsHeld).to.equal(144);
  });
});
