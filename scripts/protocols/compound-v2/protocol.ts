import { undoByTable } from "../undo-grant.ts";
import type { LendingProtocol } from "../protocol.ts";
import { onCompoundV2 } from "./deploy.ts";
import { readCompoundV2Market } from "./draft.ts";
import { listSwitches, openComptroller } from "./drills.ts";
import { compoundV2Schema } from "./pool.ts";
import type { CompoundV2Addresses } from "./pool.ts";

export const compoundV2: LendingProtocol<{ compoundV2: CompoundV2Addresses }> = {
  markets: {
    compoundV2: {
      schema: compoundV2Schema,
      steward: { refusal: "on Compound v2 a lower collateral factor makes standing loans liquidatable" },
      open: (reader, addresses, reviewed, { rpc }) => onCompoundV2(reader, addresses, reviewed, rpc),
    },
  },
  draft: readCompoundV2Market,
  openLender: (site) => openComptroller(site, listSwitches),
  undoGrant: undoByTable({
    seats: {
      "_setPauseGuardian(address)": "pauseGuardian()",
      "_setBorrowCapGuardian(address)": "borrowCapGuardian()",
      "_setSupplyCapGuardian(address)": "supplyCapGuardian()",
    },
  }),
};
