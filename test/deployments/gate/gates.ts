import type { NetworkConnection } from "hardhat/types/network";
import { aGateFolder } from "../../fixtures/aGate.ts";
import { deployExistingDao } from "../../fixtures/anExistingDao.ts";
import type { DaoKind } from "../../fixtures/anExistingDao.ts";
import { hasSeat } from "../../fixtures/deployGovernorOfKind.ts";
import { aPlace } from "../place.ts";

/** Opens a DAO of this kind, and the drafted file of its gate. Nothing of Breakwater is deployed yet. */
export const aDraftedGate = (kind: DaoKind) => async (connection: NetworkConnection) => {
  const dao = await deployExistingDao(connection, kind);
  const gate = aPlace(connection, await aGateFolder(connection));
  const governor = await dao.governor.getAddress();
  await gate.draft(governor);

  const cancellerId = hasSeat(kind) ? "SeatCanceller" : "RiskCanceller";
  return {
    ...gate,
    dao,
    governor,
    /** The DAO passes the proposal that `deploy` has written. */
    enact: (): Promise<void> => dao.enact(gate.readProposal().actions, gate.readProposal().description),
    readCanceller: () => gate.ethers.getContractAt("RiskCanceller", gate.readAddress(cancellerId)),
    readSeat: () => gate.ethers.getContractAt("GuardianSeat", gate.readAddress("GuardianSeat")),
  };
};

export type DraftedGate = Awaited<ReturnType<ReturnType<typeof aDraftedGate>>>;

export async function switchOn({ deploy, enact, readCanceller }: DraftedGate) {
  await deploy("deployer");
  await enact();

  return { old: await readCanceller() };
}
