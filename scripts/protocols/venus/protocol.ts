// Venus began as a fork of Compound v2, and shares its draft and its users' calls.
import { readCompoundV2Market } from "../compound-v2/draft.ts";
import { compoundV2Schema } from "../compound-v2/pool.ts";
import { undoByTable } from "../undo-grant.ts";
import type { LendingProtocol } from "../protocol.ts";
import { onVenus } from "./deploy.ts";
import { openVenus } from "./drills.ts";
import type { VenusAddresses } from "./pool.ts";

export const venus: LendingProtocol<{ venus: VenusAddresses }> = {
  markets: { venus: { schema: compoundV2Schema.pick({ comptroller: true, markets: true }), open: onVenus } },
  draft: readCompoundV2Market,
  openLender: openVenus,
  undoGrant: undoByTable({
    opposites: {
      "giveCallPermission(address,string,address)": "revokeCallPermission(address,string,address)",
    },
  }),
};
