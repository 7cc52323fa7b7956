import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { setupBatches } from "../../../../../scripts/deploy/targets/pool/configuration.ts";
import { readParameters } from "../../../../../scripts/deploy/parameters.ts";

/** Each of its contracts encodes a call as the function's name. */
const CONTRACTS = new Proxy(
  {},
  { get: () => ({ target: ZeroAddress, interface: { encodeFunctionData: (name: string) => name } }) },
);

describe("The setup of a deployment without a collateral's market", () => {
  it("lists its pegs, and nothing where it has none", async () => {
    const input = { parameters: await readParameters("localhost"), members: [], models: [] };
    const listCalls = (pegs: readonly object[]): readonly string[] =>
      setupBatches(CONTRACTS as never, [], pegs as never, input).flatMap(({ calls }) =>
        calls.map(({ data }) => data),
      );

    expect(listCalls([{ event: {} }])).to.include("configureMarkets");
    expect(listCalls([])).to.not.include("configureMarkets");
  });
});
