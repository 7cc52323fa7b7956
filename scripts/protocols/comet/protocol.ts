import { z } from "zod";
import { addressSchema as address } from "../../planning/schemas/address.ts";
import type { LendingProtocol } from "../protocol.ts";
import type { CometAddresses } from "./deploy.ts";

const schema = z.strictObject({
  market: address,
  configurator: address,
  proxyAdmin: address,
  pauseGuardian: address,
});

export const comet: LendingProtocol<{ comet: CometAddresses }> = {
  markets: { comet: { schema, open: async (...given) => (await import("./deploy.ts")).onComet(...given) } },
  draft: async (...given) => (await import("./draft.ts")).readCometMarket(...given),
  openLender: async (...given) => (await import("./drills.ts")).openComet(...given),
  undoGrant: async (...given) => (await import("./undo-grant.ts")).undoCometGrant(...given),
};
