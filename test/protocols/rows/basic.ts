import { deploySimpleLender } from "../../../docs/example/test/worlds.ts";
import { LENT_USD, fund, toUnits } from "../row.ts";
import type { Collateral, Row } from "../row.ts";

const PRICE = 200;
const LTV_BPS = 80_00;
const CAP = toUnits(10_000, 18);

/** The lender of the tutorial, with its adapter on `BasicAdapter`. */
export const openBasic: Row<Awaited<ReturnType<typeof deploySimpleLender>>> = async (connection) => {
  const { ethers } = connection;
  const owner = await ethers.provider.getSigner();
  const world = await deploySimpleLender(connection);
  const { lender, base } = world;

  await base.mint(lender, toUnits(LENT_USD, 18));
  await fund(base, owner, toUnits(LENT_USD, 18), lender);

  async function listCollateral(token: typeof base): Promise<Collateral> {
    const feed = await ethers.deployContract("ExampleFeed");
    const units = (usd: number): bigint => toUnits(usd / PRICE, 18);
    await lender.list(token, {
      feed,
      ltvBps: LTV_BPS,
      liquidationThresholdBps: 85_00,
      supplyCap: CAP,
      frozen: false,
    });

    return {
      asset: await token.getAddress(),
      usd: PRICE,
      setPrice: (usd) => feed.setPrice(toUnits(usd, 8)),
      supply: async (account, usd) => {
        await fund(token, account, units(usd), lender);
        await lender.connect(account).supply(token, units(usd));
      },
      withdraw: (account, usd) => lender.connect(account).withdraw(token, units(usd)),
      borrow: (account, usd) => lender.connect(account).borrow(token, toUnits(usd, 18)),
      repay: async (account, usd) => {
        await fund(base, account, toUnits(usd, 18), lender);
        await lender.connect(account).repay(token, toUnits(usd, 18));
      },
      liquidate: (borrower) => lender.liquidate(borrower, token),
      otherExits: [],
      blanks: { LTV: [LTV_BPS], CAP: [CAP] },
    };
  }

  const collaterals = [
    await listCollateral(world.pearl),
    await listCollateral(await ethers.deployContract("ExampleToken", ["CORAL"])),
  ] as const;

  return {
    world,
    address: world.target,
    owner,
    collaterals,
    hasSharedLoans: false,
    async addAdapters(steward, guardian) {
      const adapter = await ethers.deployContract("SimpleLenderAdapter", [lender, steward, guardian]);
      await lender.setRiskAdmin(adapter, true);

      return { pause: adapter, collateral: adapter };
    },
    withdrawLent: null,
    governed: [lender],
    handOver: (timelock) => lender.setRiskAdmin(timelock, true),
    readSettings: () =>
      Promise.all(collaterals.map(async ({ asset }) => String(await lender.termsOf(asset)))),
  };
};
