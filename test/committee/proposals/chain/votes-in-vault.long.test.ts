import { expect } from "chai";
import { parseEther } from "ethers";
import type { Action } from "../../../fixtures/deployGovernance.ts";
import {
  DISGUISES,
  SHARES_PER_ASSET,
  TEXT,
  aWorld,
  act,
  ethers,
  networkHelpers,
  withdrawFromVault,
} from "./aTreasury.ts";
import type { Route } from "./aTreasury.ts";

const HALF_A_QUORUM = "which is 50 % of the quorum";

describe("Voting tokens that the DAO keeps in a vault", () => {
  /** The vault has 60 % of the votes, and the quorum is 4 %. */
  async function aVaultOfVotes() {
    const world = await aWorld();
    const { dao, treasury } = world;
    const vault = await ethers.deployContract("SecretiveVault", [dao.token, 12]);
    await dao.token.approve(vault, dao.percent(60));
    await vault.deposit(dao.percent(60), treasury);

    /** All that the review of a draft says. */
    async function tell(actions: readonly Action[]): Promise<string> {
      const { why, does } = await world.reviewer.reviewNewProposal(actions, TEXT);

      return [...why, ...does].join(" ");
    }

    return { ...world, vault, tell };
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
        const { review, why } = await world.reviewer.reviewNewProposal(
          [...disguise(world), ...route(world, shares)],
          TEXT,
        );

        expect(review.class, disguiseName).to.equal("Strict");
        expect(why.join(" "), disguiseName).to.contain("125 % of the quorum");
      }

      expect(
        (await world.reviewer.reviewNewProposal(route(world, shares / 100n), TEXT)).review.class,
      ).to.equal("Low");
    });

  it("come to the same sum with tokens, however each half is handed over", async () => {
    const world = await networkHelpers.loadFixture(aVaultOfVotes);
    const { dao, vault, source, thief, treasury, tell } = world;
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
        expect(await tell([one, other]), `halves ${first} and ${first + 1 + later}`).to.contain(
          HALF_A_QUORUM,
        );
      }
  });

  it("come to the same sum whatever comes in beside them, and however a payment is funded", async () => {
    const world = await networkHelpers.loadFixture(aVaultOfVotes);
    const { dao, vault, source, thief, treasury, tell } = world;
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
        expect(await tell([...tokens, action]), `tokens ${tokensName}, shares ${sharesName}`).to.contain(
          HALF_A_QUORUM,
        );
      }
  });

  it("count once if another contract redeems them for a grantee, or if they are deposited for one", async () => {
    const { dao, vault, source, thief, treasury, tell } = await networkHelpers.loadFixture(aVaultOfVotes);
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
      expect(await tell(actions)).to.contain(HALF_A_QUORUM);
    }
  });

  it("count by an allowance also if the DAO has none of them yet", async () => {
    const { dao, source, thief, treasury, tell } = await networkHelpers.loadFixture(aVaultOfVotes);
    const quarter = dao.percent(1);
    await dao.token.connect(dao.whale).transfer(source, quarter);
    expect(await dao.token.balanceOf(treasury)).to.equal(0);

    const reward = act(source, "reward(address,address,uint256)", dao.token.target, thief, quarter);
    const allowance = act(dao.token, "approve(address,uint256)", thief, quarter);
    expect(await tell([reward, allowance])).to.contain(HALF_A_QUORUM);
  });

  it("count with their part if shares are minted to others", async () => {
    const { dao, euro, thief, tell } = await networkHelpers.loadFixture(aVaultOfVotes);
    await dao.token.connect(dao.whale).transfer(euro, dao.percent(20));
    const mint = act(euro, "mint(address,uint256)", thief, (await euro.totalSupply()) / 10n);

    expect(await tell([mint])).to.contain(HALF_A_QUORUM);
  });

  for (const getter of ["totalAssets", "totalSupply"] as const)
    it(`may all stand behind a few shares if the vault does not answer ${getter}`, async () => {
      const { vault, thief, reviewer } = await networkHelpers.loadFixture(aVaultOfVotes);
      const payment = [act(vault, "transfer(address,uint256)", thief, SHARES_PER_ASSET)];
      expect((await reviewer.reviewNewProposal(payment, TEXT)).review.class).to.equal("Low");

      await vault.refuse(vault.interface.getFunction(getter).selector);
      const { review, why } = await reviewer.reviewNewProposal(payment, TEXT);

      expect(review.class).to.equal("Strict");
      expect(why.join(" ")).to.contain("quorum");
    });

  it("count once if the DAO takes them out and pays them on", async () => {
    const { dao, vault, treasury, thief, tell } = await networkHelpers.loadFixture(aVaultOfVotes);
    const actions = [
      act(vault, "withdraw(uint256,address,address)", dao.percent(2), treasury, treasury),
      act(dao.token, "transfer(address,uint256)", thief, dao.percent(2)),
    ];

    expect(await tell(actions)).to.contain(HALF_A_QUORUM);
  });

  it("are not handed over if the DAO takes them out for itself", async () => {
    const { dao, vault, treasury, tell } = await networkHelpers.loadFixture(aVaultOfVotes);
    const withdrawal = act(vault, "withdraw(uint256,address,address)", dao.percent(5), treasury, treasury);

    expect(await tell([withdrawal])).to.not.contain("of the quorum");
  });
});
