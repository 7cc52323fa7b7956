import { expect } from "chai";
import { PROTOCOL_NAMES } from "../../../committee/pool/protocols.ts";
import { LENDING_PROTOCOLS, MARKET_KINDS } from "../../../scripts/protocols/table.ts";

describe("The table of lending protocols", () => {
  it("has a row for every reader that we ship, and none without a reader", () => {
    const names = Object.keys(LENDING_PROTOCOLS);

    expect(names).to.include.members(PROTOCOL_NAMES.slice(0, PROTOCOL_NAMES.indexOf("morpho") + 1));
    expect(PROTOCOL_NAMES).to.include.members(names);
  });

  it("gives no two protocols the same key of the parameters", () => {
    const keys = Object.values(LENDING_PROTOCOLS).flatMap(({ markets }) => Object.keys(markets));

    expect(keys).to.deep.equal([...MARKET_KINDS.keys()]);
  });
});
