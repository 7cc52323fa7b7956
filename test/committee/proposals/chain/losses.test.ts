// Proposals are reviewed, an opponent changes what it controls, and they are executed. No token has a price.
import { expect } from "chai";
import { parseEther, toBeHex } from "ethers";
import type { BaseContract } from "ethers";
import { network } from "hardhat";
import { deployExistingDao } from "../../../fixtures/anExistingDao.ts";
import type { Action } from "../../../fixtures/deployGovernance.ts";
import { aReviewer, addressOf } from "../../../scripts/proposals/aReviewer.ts";
import { address, call } from "../aProposal.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

/** What the DAO has of each: dollars, WETH, a vault's shares, and a deposit of another token in a pool. */
const HELD = parseEther("100");
const SMALL = HELD / 1_000n;
const SHARES_PER_ASSET = 10n ** 12n;
const TEXT = "# A grant of funds and delegated votes";
const BURNS_ALL_GAS = 2;

const act = (contract: BaseContract, signature: string, ...args: unknown[]): Action => ({
  target: addressOf(contract),
  data: call(signature, ...args),
});

async function aWorld() {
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
type Route = (world: World, amount: bigint) => Action[];

const load = () => networkHelpers.loadFixture(aWorld);

const pay: Route = ({ dollar, thief }, amount) => [act(dollar, "transfer(address,uint256)", thief, amount)];
const allow: Route = ({ dollar, thief }, amount) => [act(dollar, "approve(address,uint256)", thief, amount)];

const fetchDollars: Route = ({ source, dollar }, amount) => [
  act(source, "withdraw(address,uint256)", dollar.target, amount),
];

const withdrawFromVault: Route = ({ vault, thief, treasury }, amount) => [
  act(vault, "withdraw(uint256,address,address)", amount / SHARES_PER_ASSET, thief, treasury),
];

/** A harmless call, which reverts until the opponent allows it. */
const revertForNow = ({ dao, thief, treasury }: World): Action =>
  act(dao.token, "transferFrom(address,address,uint256)", thief, treasury, 1);

function nameTokens({ source, treasury }: World, tokens: readonly string[]): Action {
  const amounts = tokens.map(() => 0);

  return act(source, "withdrawCollectedFees(address[],uint256[],address)", tokens, amounts, treasury);
}

const MANY_TOKENS = Array.from({ length: 200 }, (_, i) => address(0xabc000 + i));

const FROM_TREASURY: Readonly<Record<string, Route>> = {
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

const FROM_POOL: Readonly<Record<string, Route>> = {
  "a pool's payment": ({ pool, euro, thief }, amount) => [
    act(pool, "withdrawTo(address,address,uint256)", thief, euro.target, amount),
  ],
  "a payment after a withdrawal": ({ pool, euro, thief }, amount) => [
    act(pool, "withdraw(address,uint256)", euro.target, amount),
    act(euro, "transfer(address,uint256)", thief, amount),
  ],
};

/** What an opponent can put before any route. */
const DISGUISES: Readonly<Record<string, (world: World) => Action[]>> = {
  "no disguise": () => [],
  "a call that reverts for now": (world) => [revertForNow(world)],
  "48 empty calls": () => MANY_TOKENS.slice(0, 48).map((target) => ({ target, data: "0x" })),
};

/** What keeps a node from reading the balances of the tokens that follow. */
const PADDINGS: Readonly<Record<string, (world: World) => Action>> = {
  "200 other tokens": (world) => nameTokens(world, MANY_TOKENS),
  "a token that burns all gas": (world) => nameTokens(world, [addressOf(world.junk)]),
};

async function countWealth({ treasury, dollar, weth, euro, pool, vault }: World): Promise<bigint> {
  const tokens = await Promise.all([dollar, weth, euro, vault].map((token) => token.balanceOf(treasury)));
  const others = [await pool.depositOf(treasury, euro), await ethers.provider.getBalance(treasury)];

  return [...tokens, ...others].reduce((all, amount) => all + amount, 0n);
}

/** The review at the start of the vote, and what the DAO has lost after the execution. */
async function reviewAndExecute(world: World, actions: readonly Action[]) {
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

describe("A proposal's class, against what the DAO loses by it", () => {
  for (const [disguiseName, disguise] of Object.entries(DISGUISES)) {
    for (const [name, route] of Object.entries(FROM_TREASURY))
      it(`is Strict if the treasury loses all of a token by ${name}, behind ${disguiseName}`, async () => {
        const world = await load();
        const { riskClass, loss } = await reviewAndExecute(world, [
          ...disguise(world),
          ...route(world, HELD),
        ]);

        expect([loss, riskClass]).to.deep.equal([HELD, "Strict"]);
      });

    for (const [name, route] of Object.entries(FROM_POOL))
      it(`is not Low if the DAO loses its deposit by ${name}, behind ${disguiseName}`, async () => {
        const world = await load();
        const { riskClass, loss } = await reviewAndExecute(world, [
          ...disguise(world),
          ...route(world, HELD),
        ]);

        expect(loss).to.equal(HELD);
        expect(riskClass).to.not.equal("Low");
      });
  }

  it("stays Low for a small grant, whatever the contract of an earlier grantee answers", async () => {
    const world = await load();
    const grantee = address(0xbeef00);
    await networkHelpers.setBalance(world.treasury, HELD);
    await world.dao.enact([{ target: grantee, value: 1n, data: "0x" }]);

    // Its `balanceOf(account)` is 1 while the account has today's ether, and 0 after any payment.
    const today = toBeHex(HELD - 1n, 32).slice(2);
    const code = `0x5f3560e01c6370a0823114600f57005b600435317f${today}145f5260205ff3`;
    await networkHelpers.setCode(grantee, code);

    const { riskClass, why } = await reviewAndExecute(world, [
      { target: world.thief, value: SMALL, data: "0x" },
    ]);

    expect(riskClass, why).to.equal("Low");
  });

  it("counts each of several withdrawals from a vault once", async () => {
    const world = await load();
    const grants = Array.from({ length: 6 }, () => withdrawFromVault(world, HELD / 100n));
    const { riskClass, loss, why } = await reviewAndExecute(world, grants.flat());

    expect(loss).to.equal((6n * HELD) / 100n);
    expect(riskClass, why).to.not.equal("Strict");
  });

  it("is not Strict for a disguise alone", async () => {
    for (const [name, disguise] of Object.entries(DISGUISES)) {
      const world = await load();
      const { riskClass } = await reviewAndExecute(world, [...disguise(world), ...pay(world, SMALL)]);

      expect(riskClass, name).to.not.equal("Strict");
    }
  });

  for (const [name, pad] of Object.entries(PADDINGS))
    it(`is Strict if the treasury loses all of a token by an allowance, behind ${name}`, async () => {
      const world = await load();
      const { riskClass, why, loss } = await reviewAndExecute(world, [pad(world), ...allow(world, HELD)]);

      expect([loss, riskClass]).to.deep.equal([HELD, "Strict"]);
      expect(why).to.contain("the balances behind its payments were not read");
    });

  for (const [name, route] of Object.entries(FROM_TREASURY))
    it(`is Low if the treasury loses a thousandth of a token by ${name}`, async () => {
      const world = await load();
      const { riskClass, loss } = await reviewAndExecute(world, route(world, SMALL));

      expect([loss, riskClass]).to.deep.equal([SMALL, "Low"]);
    });

  it("is Low for a small allowance through Permit2, which the caller pays", async () => {
    const { dollar, source: permit2, thief, reviewer } = await load();
    const actions = [
      act(dollar, "approve(address,uint256)", permit2.target, SMALL),
      act(permit2, "approve(address,address,uint160,uint48)", dollar.target, thief, SMALL, 2n ** 40n),
    ];

    expect((await reviewer.reviewDraft(actions, TEXT)).review.class).to.equal("Low");
  });

  it("is Strict if a market delegates five quorums, although the proposal reverts while it is scored", async () => {
    const world = await load();
    const { dao, thief } = world;
    const market = await ethers.deployContract("DelegatingMarket", [dao.token]);
    await dao.token.transfer(market, dao.percent(20));

    const delegation = act(market, "_delegateCompLikeTo(address)", thief);
    const { riskClass, why } = await reviewAndExecute(world, [delegation, revertForNow(world)]);

    expect([await dao.token.getVotes(thief), riskClass]).to.deep.equal([dao.percent(20), "Strict"]);
    expect(why).to.contain("500 % of the quorum");
  });
});

describe("Voting tokens that the DAO keeps in a vault", () => {
  /** The vault has 60 % of the votes, and the quorum is 4 %. */
  async function aVaultOfVotes() {
    const world = await aWorld();
    const { dao, treasury } = world;
    const vault = await ethers.deployContract("SecretiveVault", [dao.token, 12]);
    await dao.token.approve(vault, dao.percent(60));
    await vault.deposit(dao.percent(60), treasury);

    return { ...world, vault };
  }

  const ROUTES: Readonly<Record<string, Route>> = {
    withdrawn: withdrawFromVault,
    redeemed: ({ vault, thief, treasury }, shares) => [
      act(vault, "redeem(uint256,address,address)", shares, thief, treasury),
    ],
    "paid as shares": ({ vault, thief }, shares) => [act(vault, "transfer(address,uint256)", thief, shares)],
    "approved as shares": ({ vault, thief }, shares) => [
      act(vault, "approve(address,uint256)", thief, shares),
    ],
  };

  for (const [name, route] of Object.entries(ROUTES))
    it(`count against the quorum if they are ${name}, behind any disguise`, async () => {
      const world = await networkHelpers.loadFixture(aVaultOfVotes);
      const shares = world.dao.percent(5) * SHARES_PER_ASSET;

      for (const [disguiseName, disguise] of Object.entries(DISGUISES)) {
        const { review, why } = await world.reviewer.reviewDraft(
          [...disguise(world), ...route(world, shares)],
          TEXT,
        );

        expect(review.class, disguiseName).to.equal("Strict");
        expect(why.join(" "), disguiseName).to.contain("125 % of the quorum");
      }

      expect((await world.reviewer.reviewDraft(route(world, shares / 100n), TEXT)).review.class).to.equal(
        "Low",
      );
    });

  it("come to the same sum with tokens, however each half is handed over", async () => {
    const world = await networkHelpers.loadFixture(aVaultOfVotes);
    const { dao, vault, source, thief, treasury, reviewer } = world;
    await dao.token.connect(dao.whale).transfer(treasury, dao.percent(10));
    const assets = [
      { token: dao.token, amount: dao.percent(1) },
      { token: vault, amount: dao.percent(1) * SHARES_PER_ASSET },
    ];

    const asTreasury = await ethers.getImpersonatedSigner(treasury);
    await networkHelpers.setBalance(treasury, parseEther("1"));
    for (const { token, amount } of assets) await token.connect(asTreasury).approve(source, 2n * amount);

    const halves = [
      ...assets.flatMap(({ token, amount }) => [
        act(token, "transfer(address,uint256)", thief, amount),
        act(token, "approve(address,uint256)", thief, amount),
        act(source, "pull(address,address,uint256)", token.target, thief, amount),
      ]),
      act(vault, "withdraw(uint256,address,address)", dao.percent(1), thief, treasury),
    ];

    for (const [first, one] of halves.entries())
      for (const [later, other] of halves.slice(first + 1).entries()) {
        const { why, does } = await reviewer.reviewDraft([one, other], TEXT);

        expect([...why, ...does].join(" "), `halves ${first} and ${first + 1 + later}`).to.contain(
          "which is 50 % of the quorum",
        );
      }
  });

  it("come to the same sum whatever comes in beside them, and however a payment is funded", async () => {
    const world = await networkHelpers.loadFixture(aVaultOfVotes);
    const { dao, vault, source, thief, treasury, reviewer } = world;
    const half = dao.percent(1);
    const shares = half * SHARES_PER_ASSET;
    await dao.token.connect(dao.whale).transfer(source, dao.percent(10));

    const asTreasury = await ethers.getImpersonatedSigner(treasury);
    await networkHelpers.setBalance(treasury, parseEther("1"));
    await vault.connect(asTreasury).approve(source, 2n * shares);

    const inflow = act(source, "withdraw(address,uint256)", dao.token.target, 3n * half);
    const payment = act(dao.token, "transfer(address,uint256)", thief, half);
    const ofTokens = {
      "fetched and paid": [inflow, payment],
      "redeemed and paid": [
        act(vault, "redeem(uint256,address,address)", shares, treasury, treasury),
        payment,
      ],
      "redeemed by an unknown function and paid": [
        act(source, "unstake(address,uint256)", vault.target, shares),
        payment,
      ],
      "paid by another contract": [
        inflow,
        act(source, "reward(address,address,uint256)", dao.token.target, thief, half),
      ],
    };
    await vault.connect(asTreasury).transfer(source, shares);
    const ofShares = {
      "paid by another contract": act(
        source,
        "sendERC20(address,address,uint256)",
        vault.target,
        thief,
        shares,
      ),
      transferred: act(vault, "transfer(address,uint256)", thief, shares),
      pulled: act(source, "pull(address,address,uint256)", vault.target, thief, shares),
    };

    for (const [tokensName, tokens] of Object.entries(ofTokens))
      for (const [sharesName, action] of Object.entries(ofShares)) {
        const { why, does } = await reviewer.reviewDraft([...tokens, action], TEXT);

        expect([...why, ...does].join(" "), `tokens ${tokensName}, shares ${sharesName}`).to.contain(
          "which is 50 % of the quorum",
        );
      }
  });

  it("count once if another contract redeems them for a grantee, or if they are deposited for one", async () => {
    const { dao, vault, source, thief, treasury, reviewer } = await networkHelpers.loadFixture(aVaultOfVotes);
    await dao.token.connect(dao.whale).transfer(treasury, dao.percent(10));
    const shares = dao.percent(2) * SHARES_PER_ASSET;
    const grants = [
      [
        act(vault, "transfer(address,uint256)", source.target, shares),
        act(source, "unstakeFor(address,address)", vault.target, thief),
      ],
      [
        act(dao.token, "approve(address,uint256)", vault.target, dao.percent(2)),
        act(vault, "deposit(uint256,address)", dao.percent(2), thief),
      ],
    ];

    for (const actions of grants) {
      const { why, does } = await reviewer.reviewDraft(actions, TEXT);

      expect([...why, ...does].join(" ")).to.contain("which is 50 % of the quorum");
    }
  });

  it("count with their part if shares are minted to others", async () => {
    const { dao, euro, thief, reviewer } = await networkHelpers.loadFixture(aVaultOfVotes);
    await dao.token.connect(dao.whale).transfer(euro, dao.percent(20));
    const mint = act(euro, "mint(address,uint256)", thief, (await euro.totalSupply()) / 10n);

    const { why, does } = await reviewer.reviewDraft([mint], TEXT);

    expect([...why, ...does].join(" ")).to.contain("which is 50 % of the quorum");
  });

  for (const getter of ["totalAssets", "totalSupply"] as const)
    it(`may all stand behind a few shares if the vault does not answer ${getter}`, async () => {
      const { vault, thief, reviewer } = await networkHelpers.loadFixture(aVaultOfVotes);
      const payment = [act(vault, "transfer(address,uint256)", thief, SHARES_PER_ASSET)];
      expect((await reviewer.reviewDraft(payment, TEXT)).review.class).to.equal("Low");

      await vault.refuse(vault.interface.getFunction(getter).selector);
      const { review, why } = await reviewer.reviewDraft(payment, TEXT);

      expect(review.class).to.equal("Strict");
      expect(why.join(" ")).to.contain("quorum");
    });

  it("count once if the DAO takes them out and pays them on", async () => {
    const { dao, vault, treasury, thief, reviewer } = await networkHelpers.loadFixture(aVaultOfVotes);
    const actions = [
      act(vault, "withdraw(uint256,address,address)", dao.percent(2), treasury, treasury),
      act(dao.token, "transfer(address,uint256)", thief, dao.percent(2)),
    ];

    const { why, does } = await reviewer.reviewDraft(actions, TEXT);

    expect([...why, ...does].join(" ")).to.contain("which is 50 % of the quorum");
  });

  it("are not handed over if the DAO takes them out for itself", async () => {
    const { dao, vault, treasury, reviewer } = await networkHelpers.loadFixture(aVaultOfVotes);
    const withdrawal = act(vault, "withdraw(uint256,address,address)", dao.percent(5), treasury, treasury);

    const { why, does } = await reviewer.reviewDraft([withdrawal], TEXT);

    expect([...why, ...does].join(" ")).to.not.contain("of the quorum");
  });
});
