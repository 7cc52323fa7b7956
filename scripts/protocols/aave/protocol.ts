import { addressSchema } from "../../planning/listings.ts";
import { undoByTable } from "../undo-grant.ts";
import type { LendingProtocol } from "../protocol.ts";

export const aave: LendingProtocol<{ addressesProvider: string }> = {
  markets: {
    addressesProvider: {
      schema: addressSchema,
      hasAaveSections: true,
      async open(reader, provider, reviewed, { deployer }) {
        const { aaveMarketAt, onAave } = await import("./deploy.ts");
        const { requireAaveVersion, sectionsIn } = await import("./version.ts");

        const { parameters } = reviewed;
        const market = await aaveMarketAt(reader, provider, reviewed);
        await requireAaveVersion(reader, provider, sectionsIn(parameters));

        return onAave(reader, { aave: market, parameters }, deployer);
      },
    },
  },
  draft: async (...given) => (await import("./draft.ts")).readAaveMarket(...given),
  openLender: async (...given) => (await import("./drills.ts")).openAave(...given),
  undoGrant: undoByTable({
    opposites: {
      "addRiskAdmin(address)": "removeRiskAdmin(address)",
      "addEmergencyAdmin(address)": "removeEmergencyAdmin(address)",
    },
  }),
};
