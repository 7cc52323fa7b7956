import { z } from "zod";
import { hex } from "../../../committee/lib/schema.ts";
import { addressSchema as address } from "../../planning/listings.ts";
import { undoByTable } from "../undo-grant.ts";
import type { LendingProtocol } from "../protocol.ts";

const metaMorpho = z.strictObject({
  vault: address,
  markets: z.record(z.string(), hex(32, "the id of a market on Morpho Blue")),
});

export const morpho: LendingProtocol<{
  metaMorpho: z.infer<typeof metaMorpho>;
  morphoVaultV2: { vault: string };
}> = {
  markets: {
    metaMorpho: {
      schema: metaMorpho,
      steward: "caps",
      open: async (reader, addresses, reviewed) =>
        (await import("./deploy.ts")).onMetaMorpho(reader, addresses, reviewed),
    },
    morphoVaultV2: {
      schema: z.strictObject({ vault: address }),
      steward: "caps",
      open: async (reader, { vault }, reviewed) =>
        (await import("./deploy.ts")).onVaultV2(reader, vault, reviewed),
    },
  },
  draft: async (...given) => (await import("./draft.ts")).readMorphoMarket(...given),
  openLender: async (...given) => (await import("./drills.ts")).openMorpho(...given),
  undoGrant: undoByTable({ seats: { "setCurator(address)": "curator()" } }),
};
