import { undoByTable } from "../undo-grant.ts";
import type { LendingProtocol } from "../protocol.ts";
import { compoundV2Schema } from "./schema.ts";
import type { CompoundV2Addresses } from "./pool.ts";

export const compoundV2: LendingProtocol<{ compoundV2: CompoundV2Addresses }> = {
  markets: {
    compoundV2: {
      schema: compoundV2Schema,
      steward: { refusal: "on Compound v2 a lower collateral factor makes standing loans liquidatable" },
      open: async (reader, addresses, reviewed, { rpc }) =>
        (await import("./deploy.ts")).onCompoundV2(reader, addresses, reviewed, rpc),
    },
  },
  draft: async (...given) => (await import("./draft.ts")).readCompoundV2Market(...given),
  async openLender(site) {
    const { listSwitches, openComptroller } = await import("./drills.ts");
    return openComptroller(site, listSwitches);
  },
  undoGrant: undoByTable({
    seats: {
      "_setPauseGuardian(address)": "pauseGuardian()",
      "_setBorrowCapGuardian(address)": "borrowCapGuardian()",
      "_setSupplyCapGuardian(address)": "supplyCapGuardian()",
    },
  }),
};
