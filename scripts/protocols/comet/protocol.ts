import { z } from "zod";
import { addressSchema as address } from "../../planning/listings.ts";
import type { LendingProtocol } from "../protocol.ts";
import type { CometAddresses } from "./deploy.ts";

const schema = z.strictObject({
  market: address,
  configurator: address,
  proxyAdmin: address,
  pauseGuardian: address,
});

export const comet: LendingProtocol<{ comet: CometAddresses }> = {
  markets: {
    comet: {
      schema,
      open: async (reader, addresses, reviewed) =>
        (await import("./deploy.ts")).onComet(reader, addresses, reviewed),
    },
  },
  draft: async (...given) => (await import("./draft.ts")).readCometMarket(...given),
  openLender: async (...given) => (await import("./drills.ts")).openComet(...given),
  undoGrant: async (...given) => (await import("./undo-grant.ts")).undoCometGrant(...given),
};
