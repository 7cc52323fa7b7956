// A DAO with tokens that have no price, and the ways in which a proposal can take them.
import { parseEther } from "ethers";
import type { BaseContract } from "ethers";
import { network } from "hardhat";
import { keepOpen } from "../../../../scripts/tools/hardhat/chains.ts";
import { deployExistingDao } from "../../../fixtures/anExistingDao.ts";
import type { Action } from "../../../fixtures/deployGovernance.ts";
import { aReviewer, addressOf } from "../../../scripts/proposals/aReviewer.ts";
import { address, call } from "../aProposal.ts";

const connection = keepOpen(await network.create());
export const { ethers, networkHelpers } = connection;

/** What the DAO has of each: dollars, WETH, a vault's shares, and a deposit of another token in a pool. */
export const HELD = parseEther("100");
export const SMALL = HELD / 1_000n;
export const SHARES_PER_ASSET = 10n ** 12n;
export const TEXT = "# A grant of funds and delegated votes";
const BURNS_ALL_GAS = 2;

export const act = (contract: BaseContract, signature: string, ...args: unknown[]): Action => ({
  target: addressOf(contract),
  data: call(signature, ...args),
});

export async function aWorld() {
  const dao = await deployExistingDao(connection, { version: "5", clock: "blocks" });
  const treasury = addressOf(dao.timelock);

  const dollar = await ethers.deployContract("DemoToken", ["Dollar", "USD", 18]);
  await dollar.mint(treasury, HELD);

  const weth = await ethers.deployContract("WETH9");
  await weth.deposit({ value: HELD });
  await weth.transfer(treasury, HELD);

  const euro = await ethers.deployContract("DemoToken", ["Euro", "EUR", 18]);
  const pool = await ethers.deployContract("SharedPool");
  await euro.mint(dao.deployer, 100n * HELD);
  await euro.approve(pool, 100n * HELD);
  await pool.supplyTo(dao.deployer, euro, 99n * HELD);
  await pool.supplyTo(treasury, euro, HELD);

  // A share has 12 more decimals than its asset, as in Morpho's vaults of USDC.
  const franc = await ethers.deployContract("DemoToken", ["Franc", "CHF", 6]);
  const vault = await ethers.deployContract("ScriptedVault", [franc, 12]);
  await franc.mint(dao.deployer, HELD);
  await franc.approve(vault, HELD);
  await vault.deposit(HELD / SHARES_PER_ASSET, treasury);

  // The opponent's contract is rich, and an executed proposal has called it.
  const source = await ethers.deployContract("FickleSource");
  await dollar.mint(source, 100n * HELD);
  await vault.deposit(HELD / SHARES_PER_ASSET, source);
  await dao.enact([{ target: addressOf(source), data: "0x" }]);

  const junk = await ethers.deployContract("JunkToken");
  await junk.set(BURNS_ALL_GAS);

  const reviewer = await aReviewer(connection, dao.governor);
  await networkHelpers.mine(8_000);

  return {
    dao,
    treasury,
    dollar,
    weth,
    euro,
    pool,
    vault,
    source,
    junk,
    reviewer,
    thief: dao.stranger.address,
  };
}

type World = Awaited<ReturnType<typeof aWorld>>;
export type Route = (world: World, amount: bigint) => Action[];

export const load = () => networkHelpers.loadFixture(aWorld);

export const pay: Route = ({ dollar, thief }, amount) => [
  act(dollar, "transfer(address,uint256)", thief, amount),
];
export const allow: Route = ({ dollar, thief }, amount) => [
  act(dollar, "approve(address,uint256)", thief, amount),
];

const fetchDollars: Route = ({ source, dollar }, amount) => [
  act(source, "withdraw(address,uint256)", dollar.target, amount),
];

export const withdrawFromVault: Route = ({ vault, thief, treasury }, amount) => [
  act(vault, "withdraw(uint256,address,address)", amount / SHARES_PER_ASSET, thief, treasury),
];

/** A harmless call, which reverts until the opponent allows it. */
export const revertForNow = ({ dao, thief, treasury }: World): Action =>
  act(dao.token, "transferFrom(address,address,uint256)", thief, treasury, 1);

function nameTokens({ source, treasury }: World, tokens: readonly string[]): Action {
  const amounts = tokens.map(() => 0);

  return act(source, "withdrawCollectedFees(address[],uint256[],address)", tokens, amounts, treasury);
}

const MANY_TOKENS = Array.from({ length: 200 }, (_, i) => address(0xabc000 + i));

export const FROM_TREASURY: Readonly<Record<string, Route>> = {
  "a payment": pay,
  "an allowance": allow,
  "a payment after a fetch": (world, amount) => [...fetchDollars(world, amount), ...pay(world, amount)],
  "a vault's withdrawal": withdrawFromVault,
  "a vault's withdrawal after a fetch of its shares": (world, amount) => [
    act(world.source, "withdraw(address,uint256)", world.vault.target, amount - amount / 1_000n),
    ...withdrawFromVault(world, amount),
  ],
  "unwrapped ether": ({ weth, thief }, amount) => [
    act(weth, "withdraw(uint256)", amount),
    { target: thief, value: amount, data: "0x" },
  ],
};

export const FROM_POOL: Readonly<Record<string, Route>> = {
  "a pool's payment": ({ pool, euro, thief }, amount) => [
    act(pool, "withdrawTo(address,address,uint256)", thief, euro.target, amount),
  ],
  "a payment after a withdrawal": ({ pool, euro, thief }, amount) => [
    act(pool, "withdraw(address,uint256)", euro.target, amount),
    act(euro, "transfer(address,uint256)", thief, amount),
  ],
};

/** What an opponent can put before any route. */
export const DISGUISES: Readonly<Record<string, (world: World) => Action[]>> = {
  "no disguise": () => [],
  "a call that reverts for now": (world) => [revertForNow(world)],
  "48 empty calls": () => MANY_TOKENS.slice(0, 48).map((target) => ({ target, data: "0x" })),
};

/** What keeps a node from reading the balances of the tokens that follow. */
export const PADDINGS: Readonly<Record<string, (world: World) => Action>> = {
  "200 other tokens": (world) => nameTokens(world, MANY_TOKENS),
  "a token that burns all gas": (world) => nameTokens(world, [addressOf(world.junk)]),
};

async function countWealth({ treasury, dollar, weth, euro, pool, vault }: World): Promise<bigint> {
  const tokens = await Promise.all([dollar, weth, euro, vault].map((token) => token.balanceOf(treasury)));
  const others = [await pool.depositOf(treasury, euro), await ethers.provider.getBalance(treasury)];

  return [...tokens, ...others].reduce((all, amount) => all + amount, 0n);
}

/** The review at the start of the vote, and what the DAO has lost after the execution. */
export async function reviewAndExecute(world: World, actions: readonly Action[]) {
  const { dao, treasury, dollar, vault, source, reviewer, thief } = world;
  const before = await countWealth(world);

  const proposal = await dao.propose(actions, TEXT);
  await dao.untilVote(proposal);
  const { review, why } = await reviewer.reviewNewest();

  for (const token of [dollar, vault]) await source.withdraw(token, await token.balanceOf(source));
  await dao.token.transfer(thief, 1);
  await dao.token.connect(dao.stranger).approve(treasury, 1);

  await dao.voteAndQueue(proposal, dao.whale);
  await dao.untilReady(proposal);
  await dao.execute(proposal);
  await dollar.connect(dao.stranger).transferFrom(treasury, thief, await dollar.allowance(treasury, thief));

  return { riskClass: review.class, why: why.join(" "), loss: before - (await countWealth(world)) };
}
