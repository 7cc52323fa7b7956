// How Compound's governor takes a role back from an adapter.
import { Abi } from "../../../committee/lib/calls.ts";
import type { UndoGrant } from "../drills.ts";
import { undoByTable } from "../undo-grant.ts";

const ABI = new Abi([
  "function pauseGuardian() view returns (address)",
  "function setPauseGuardian(address comet, address guardian)",
]);

const undoPlainGrant = undoByTable({
  // It brings into force what the call before it has staged.
  opposites: { "deployAndUpgradeTo(address,address)": "deployAndUpgradeTo(address,address)" },
  seats: { "setMarketAdminPermissionChecker(address)": "marketAdminPermissionChecker()" },
});

export const undoCometGrant: UndoGrant = async (grant, fork) => {
  if (!grant.data.startsWith(ABI.selectorOf("setPauseGuardian"))) return undoPlainGrant(grant, fork);

  const comet = String(ABI.parseTransaction(grant)?.args[0]);
  return [ABI.at(grant.to).setPauseGuardian(comet, await fork.viewOnSource(ABI.at(comet).pauseGuardian()))];
};
