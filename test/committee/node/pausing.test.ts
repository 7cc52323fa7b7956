import { expect } from "chai";
import { network } from "hardhat";
import type { SeatlessConfig } from "../../../committee/config/seatless.ts";
import { mayPause } from "../../../committee/node/seatless.ts";
import { hardhatEndpoint } from "../../fixtures/committee/hardhatEndpoint.ts";

describe("A watch on a local chain", () => {
  it("pauses only if that chain does not mine on demand", async () => {
    const { provider } = await network.create();
    const endpoint = hardhatEndpoint(provider, "http://hardhat");
    const timing = { pollMs: 1_000, rpcTimeoutMs: 60_000 };
    const config = { chain: { chainId: 31_337 }, timing, pools: [] } as unknown as SeatlessConfig;
    expect(await mayPause(config, endpoint)).to.equal(false);

    await provider.request({ method: "evm_setAutomine", params: [false] });
    expect(await mayPause(config, endpoint)).to.equal(true);
  });
});
