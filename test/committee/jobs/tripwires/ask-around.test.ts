import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { tokenAbi } from "../../../../committee/lib/token.ts";
import { askAround } from "../../../../committee/jobs/tripwires/ask-around.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";

const NEVER = new AbortController().signal;

/** Runtime code of a source. The sound one answers 7 to every call. */
const CODE = { sound: "0x60075f5260205ff3", reverting: "0x5f5ffd", gasBurning: "0xfe" } as const;

type Source = keyof typeof CODE;

const { ethers, networkHelpers, provider } = await network.create();

/** What each of these sources answers when all are asked together. */
async function askAll(sources: readonly Source[]) {
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  const addresses = sources.map((_, place) => `0x${String(1_000 + place).padStart(40, "0")}`);

  for (const [place, source] of sources.entries())
    await networkHelpers.setCode(addresses[place]!, CODE[source]);
  await networkHelpers.mine();

  const reader = hardhatRpc(provider);
  const at = { reader, multicall, blockHash: (await reader.head(NEVER)).hash, signal: NEVER };
  const views = addresses.map((address) => tokenAbi.at(address).totalSupply());
  const { answers, failed } = await askAround([views], at);

  return { answers: views.map((view) => answers(view)), failed: views.map((view) => failed.has(view)) };
}

describe("Sources that are asked together", () => {
  const orders: readonly (readonly Source[])[] = [
    ["sound", "sound"],
    ["reverting", "sound", "sound"],
    ["gasBurning", "sound", "sound"],
    ["sound", "gasBurning", "gasBurning", "sound", "reverting", "gasBurning", "sound"],
  ];

  for (const sources of orders) {
    it(`W10 give the sound ones' answers, and name the others as failed: ${sources.join(", ")}`, async () => {
      const { answers, failed } = await askAll(sources);

      expect(answers).to.deep.equal(sources.map((source) => (source === "sound" ? 7n : null)));
      expect(failed).to.deep.equal(sources.map((source) => source !== "sound"));
    });
  }
});
