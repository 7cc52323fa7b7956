// The rows of the suite. Each file of tests beside this one holds every row to one property.
import { ZeroAddress, resolveAddress, zeroPadValue } from "ethers";
import { network } from "hardhat";
import type { Market } from "../../committee/chain/roster.ts";
import type { HoldOrder } from "../../committee/jobs/tripwires/holds/order.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { PROTOCOLS, PROTOCOL_NAMES } from "../../committee/pool/protocols.ts";
import { simpleLender } from "../../docs/protocols/simple-lender/protocol.ts";
import type { Promises } from "../../scripts/tools/docs/protocols.ts";
import { keepOpen } from "../../scripts/tools/hardhat/chains.ts";
import { VENUS_NETWORK } from "../fixtures/adapters/deployVenus.ts";
import { aSignedHold } from "../fixtures/aHoldOrder.ts";
import { anOrder, signedBy } from "../fixtures/anOrder.ts";
import { QUORUM } from "../fixtures/deployEmergency.ts";
import { RUNG, UNUSED_RUNG, aGuardianPolicy } from "../fixtures/deployHooks.ts";
import { deployOracle } from "../fixtures/deployOracle.ts";
import { deploySteward } from "../fixtures/deploySteward.ts";
import promises from "./promises.json" with { type: "json" };
import type { Row } from "./row.ts";
import { openAave } from "./rows/aave.ts";
import { openBasic } from "./rows/basic.ts";
import { openComet } from "./rows/comet.ts";
import { openCompoundV2 } from "./rows/compound-v2.ts";
import { openMetaMorpho, openVaultV2 } from "./rows/morpho.ts";
import { openVenus } from "./rows/venus.ts";

const ROWS = {
  aave: openAave,
  compoundV2: openCompoundV2,
  comet: openComet("present"),
  cometNext: openComet("next"),
  venusCore: openVenus("core"),
  venusIsolated: openVenus("isolated"),
  metaMorpho: openMetaMorpho,
  vaultV2: openVaultV2,
  basic: openBasic,
} satisfies Record<string, Row>;

export type RowName = keyof typeof ROWS;

/** Each row's exceptions, from which the manual's table is generated. */
export const PROMISES: Readonly<Record<RowName, Promises>> = promises;

/** The protocol's own fixture, which is `pool.world`. */
export type WorldOf<Name extends RowName> = Awaited<ReturnType<(typeof ROWS)[Name]>>["world"];

/** A pool with the real steward, guardian and committee. A test sets the scores, and the steward has no policy yet. */
async function guard(row: Row) {
  const connection = keepOpen(await network.create(VENUS_NETWORK));
  const { ethers, networkHelpers } = connection;
  const pool = await row(connection);
  const target = pool.address;

  const { committee, keys, admin } = await deployOracle(ethers);
  const oracle = await ethers.deployContract("ScriptedOracle");
  await oracle.setCommittee(committee);
  const steward = await deploySteward(connection, oracle, admin, ZeroAddress);
  const guardian = await ethers.deployContract("PauseGuardian", [oracle, admin, ZeroAddress]);
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());

  const { pause, collateral } = await pool.addAdapters(
    await steward.getAddress(),
    await guardian.getAddress(),
  );
  const pauseAdapter = await ethers.getContractAt("IPauseAdapter", await resolveAddress(pause));
  const collateralAdapter =
    collateral === null
      ? null
      : await ethers.getContractAt("ICollateralAdapter", await resolveAddress(collateral));
  const supported = await pauseAdapter.supportedRungs(target, pool.collaterals[0].asset);
  const rungs = Object.values(RUNG).filter((rung) => (supported >> rung) % 2n === 1n);

  // As in the examples, members can give two orders a week.
  const markets: Market[] = [];
  for (const { asset } of pool.collaterals) {
    const event = {
      kind: 0,
      target,
      subject: zeroPadValue(asset, 32),
      threshold: 3_61,
      horizon: 86_400,
      referenceFeed: target,
    };
    const id = await oracle.list.staticCall(event);
    await oracle.list(event);

    await guardian.setPolicy(id, {
      ...aGuardianPolicy(await pauseAdapter.getAddress(), asset),
      target,
      rungs: [UNUSED_RUNG, UNUSED_RUNG, UNUSED_RUNG, UNUSED_RUNG],
      emergency: { ceiling: rungs.at(-1)!, signers: 5, operators: 3, budget: 2, validity: 3_600 },
    });
    markets.push({ id, kind: 0, target: lowerHex(target), subject: lowerHex(asset) } as Market);
  }

  // The newest block is as old as the snapshot, which on a slow machine is longer than an order lasts.
  const readPending = () => ethers.provider.send("eth_getBlockByNumber", ["pending", false]);
  const now = async (): Promise<number> => Number(((await readPending()) as { timestamp: string }).timestamp);
  const signing = { guardian, committee, keys, chainId: 31_337n, now };
  const readRung = (place = 0): Promise<bigint> => pauseAdapter.rungOf(target, markets[place]!.subject);

  /** A quorum orders a rung for the first or the second collateral. */
  async function order(rung: bigint, place = 0): Promise<void> {
    const { id, subject } = markets[place]!;
    const signed = await anOrder(signing, id, { rung, from: await guardian.rungToward(id, rung) });
    await guardian.emergencyRaise(signed, await signedBy(signing, signed, QUORUM));

    // On a Morpho vault, nodes send this next.
    if (pool.handOver === null)
      await (await ethers.getContractAt("IWithdrawingAdapter", pauseAdapter)).withdrawIdle(target, subject);
  }

  const holds = await ethers.getContractAt("IPriceHolds", pauseAdapter);

  /** A quorum gives an order about the hold on the first or the second collateral. */
  async function orderHold(action: HoldOrder["action"], place = 0, kept: readonly bigint[] = []) {
    const isOwed = (await holds.debtOf(pool.collaterals[place]!.asset)) > 0n;

    return holds.submitHold(
      ...(await aSignedHold(signing, holds, { marketId: markets[place]!.id, action, isOwed, kept })),
    );
  }

  const contracts = {
    holds,
    orderHold,
    signing,
    oracle,
    committee,
    steward,
    guardian,
    multicall,
    pauseAdapter,
    collateralAdapter,
  };
  const start = await networkHelpers.takeSnapshot();

  return { connection, pool, ...contracts, markets, rungs, readRung, order, reset: () => start.restore() };
}

export type GuardedPool = Awaited<ReturnType<typeof guard>>;

/** A process deploys each row once. */
const deployed = new Map<RowName, GuardedPool>();

export async function openRow(name: RowName): Promise<GuardedPool> {
  const guarded = deployed.get(name) ?? (await guard(ROWS[name]));
  deployed.set(name, guarded);

  await guarded.reset();
  return guarded;
}

/** For the tests of one `describe`, enters the tutorial's reader into the table of protocols, as a fork does. */
function addTutorialReader(): void {
  before(() => {
    Object.assign(PROTOCOLS, { simpleLender });
    (PROTOCOL_NAMES as string[]).push("simpleLender");
  });

  after(() => {
    Reflect.deleteProperty(PROTOCOLS, "simpleLender");
    PROTOCOL_NAMES.pop();
  });
}

/** Describes a property for each row. `open` resolves with the row's pool as it was deployed. */
export function describeRows(
  property: string,
  defineTests: (open: () => Promise<GuardedPool>, name: RowName) => void,
): void {
  for (const name of Object.keys(ROWS) as RowName[])
    describe(`${property}: ${name}`, () => {
      if (name === "basic") addTutorialReader();

      defineTests(() => openRow(name), name);
    });
}
