// Deployments with the contracts of earlier releases, and the ways from them to today's.
import { expect } from "chai";
import { RUNG } from "../../contracts/testing/worlds.ts";
import { FILE } from "../fixtures/aTrial.ts";
import { withCodeOf } from "../fixtures/releasedCode.ts";
import type { Place, Recorded } from "./place.ts";

export const OLD_FILE = "deployments/parameters/old.json";
export const OLD_RECORD = "deployments/old/deployment.json";

export const CAP_RULE = {
  ceilingTokens: 125_000,
  minRoomTokens: 430,
  roomBps: 5_00,
  refillBps: 50_00,
  refillPeriod: 3_600,
};

/** Release 0.9.0 had no holds. */
export async function deployPreviousCode(place: Place): Promise<object> {
  place.set({ holds: undefined });
  await withCodeOf("0.9.0", () => place.deployUnchecked());

  return {};
}

/** Deploys the file with the code of 0.8.0, under another name. */
export async function deployOldestCode(place: Place): Promise<object> {
  place.write(OLD_FILE, place.read(FILE));
  await withCodeOf("0.8.0", () => place.deployUnchecked(OLD_FILE));

  return {};
}

/** Goes from the code of 0.8.0 up to the proposal that moves the pool's roles. */
export async function beginUpgrade(place: Place): Promise<object> {
  await deployOldestCode(place);
  place.set({ upgrades: "old" });
  await place.deploy("deployer");

  return {};
}

/** Gives WETH, and nothing else, trailing caps. The pool of Compound v2 has no supply caps. */
export function addCaps({ read, set }: Place): void {
  const supply = "compoundV2" in (read(FILE) as object) ? null : CAP_RULE;

  set({ caps: { WETH: { supply, borrow: CAP_RULE, score: null } } });
}

/** The guardian of a record, and its adapter for WETH as that guardian calls it. */
export async function connectToGuardian({ ethers, networkHelpers }: Place, record: unknown) {
  const { contracts, markets } = record as Recorded;
  const { address } = contracts["PauseGuardian"]!;
  const { marketId } = markets["WETH"]!;

  const guardian = await ethers.getContractAt("PauseGuardian", address);
  const { adapter, target, asset } = await guardian.policyOf(marketId);

  await networkHelpers.setBalance(address, 10n ** 20n);
  const pauser = await ethers.getContractAt(
    "IPauseAdapter",
    adapter,
    await ethers.getImpersonatedSigner(address),
  );
  const freezing = [target, asset, RUNG.freeze] as const;

  return {
    guardian,
    marketId,
    adapter,
    freeze: () => pauser.raise(...freezing),
    canFreeze: (): Promise<boolean> =>
      pauser.raise.staticCall(...freezing).then(
        () => true,
        () => false,
      ),
  };
}

/** Replaces these contracts, and holds the successor to a freeze from during the vote. */
export async function replaceAcrossFreeze(place: Place, ids: readonly string[]) {
  await place.appointSuccessors(...ids);
  const former = await connectToGuardian(place, place.readRecord());
  await former.freeze();

  const titles = place.readCalls().map(({ title }) => title);
  const replaced = await place.completeReplacement();
  const { guardian, marketId } = await connectToGuardian(place, place.readRecord());

  expect((await guardian.preview(marketId)).current).to.equal(RUNG.freeze);
  expect((await former.guardian.stateOf(marketId)).enabled).to.equal(false);

  return { replaced, titles: titles.join("\n"), formerPauser: former.adapter };
}

/** Of the borrow cap of WETH, as the trailing caps of a record see it. */
export async function readBorrowCap({ ethers }: Place, record: unknown) {
  const { contracts, markets } = record as Recorded;
  const caps = await ethers.getContractAt("TrailingCaps", contracts["TrailingCaps"]!.address);
  const { marketId } = markets["WETH"]!;
  const [, { cap, limit, used, room }] = await caps.preview(marketId);

  return { cap, limit, used, room, update: () => caps.update([marketId]) };
}

/** The symbols for which the recorded guardian has no policy in force. */
export async function listUnguarded({ ethers, readRecord, readAddress }: Place): Promise<readonly string[]> {
  const guardian = await ethers.getContractAt("PauseGuardian", readAddress("PauseGuardian"));

  const unguarded: string[] = [];
  for (const [symbol, { marketId }] of Object.entries(readRecord().markets))
    if (!(await guardian.stateOf(marketId)).enabled) unguarded.push(symbol);

  return unguarded;
}
