// Venus began as a fork of Compound v2, and shares its draft and its users' calls.
import { compoundV2Schema } from "../compound-v2/schema.ts";
import { undoByTable } from "../undo-grant.ts";
import type { LendingProtocol } from "../protocol.ts";
import type { VenusAddresses } from "./pool.ts";

export const venus: LendingProtocol<{ venus: VenusAddresses }> = {
  markets: {
    venus: {
      schema: compoundV2Schema.pick({ comptroller: true, markets: true }),
      open: async (reader, addresses, reviewed) =>
        (await import("./deploy.ts")).onVenus(reader, addresses, reviewed),
    },
  },
  draft: async (...given) => (await import("../compound-v2/draft.ts")).readCompoundV2Market(...given),
  openLender: async (...given) => (await import("./drills.ts")).openVenus(...given),
  undoGrant: undoByTable({
    opposites: {
      "giveCallPermission(address,string,address)": "revokeCallPermission(address,string,address)",
    },
  }),
};
