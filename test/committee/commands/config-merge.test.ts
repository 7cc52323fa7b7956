import { expect } from "chai";
import { listDifferences, mergeConfig } from "../../../committee/commands/config/merge.ts";

const TOKEN = `0x${"aB".repeat(20)}`;

describe("The update of a node.json", () => {
  it("keeps what the record does not name, also within a pool, and drops what the DAO no longer has", () => {
    const own = {
      pools: [
        { pool: "0xa", fromBlock: 7, assets: { [TOKEN.toLowerCase()]: { depthUsd: 1, soldIn: ["0xe"] } } },
        { pool: "0xb" },
      ],
      hooks: { caps: "0xc", gas: "file://hooks.key" },
    };
    const decided = {
      pools: [{ pool: "0xA", assets: { [TOKEN]: { depthUsd: 2 } } }],
      hooks: { caps: undefined },
    };

    expect(mergeConfig(own, decided)).to.deep.equal({
      pools: [
        { pool: "0xA", fromBlock: 7, assets: { [TOKEN.toLowerCase()]: { depthUsd: 2, soldIn: ["0xe"] } } },
        { pool: "0xb" },
      ],
      hooks: { gas: "file://hooks.key" },
    });
  });

  it("takes the peers, a list of sources and the modes as a whole", () => {
    const describePart = (key: string, rule: string) => ({
      peers: [{ publicKey: key }],
      feeds: [key],
      rules: { [rule]: "act" },
    });

    expect(mergeConfig(describePart("0x1", "price-gap"), describePart("0x2", "price-jump"))).to.deep.equal(
      describePart("0x2", "price-jump"),
    );
  });

  it("shows each value that differs, and no key in a URL", () => {
    const before = { member: 1, chain: { oracle: TOKEN, rpcUrls: ["https://eth.example/SECRET"] } };
    const after = {
      member: 2,
      chain: { oracle: TOKEN.toLowerCase(), rpcUrls: ["wss://name:SECRET@rpc.example/?key=SECRET"] },
    };

    expect(listDifferences(before, after)).to.deep.equal([
      "- member: 1",
      "+ member: 2",
      '- chain.rpcUrls: ["https://eth.example/…"]',
      '+ chain.rpcUrls: ["wss://rpc.example/…"]',
    ]);
  });
});
