import { globSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect } from "chai";
import {
  listUndescribed,
  renderUnit,
  requireDescriptions,
} from "../../scripts/tools/docs/reference/contracts.ts";
import { requireDescribed } from "../../scripts/tools/docs/reference/page.ts";
import { parseUnits } from "../../scripts/tools/docs/reference/solidity.ts";

const SOURCE = `pragma solidity 0.8.37;
interface IDoor {
    /// @notice Why it stays shut.
    enum Reason { None,
        /// @dev The key is wrong.
        Locked }
    /// @notice Opens it for 1 €.
    /// @param key What to try,
    /// on two lines.
    function open(
        uint256 key // any number
    ) external;
}
/// @notice A door.
/// Time model: none.
/// Guarantees
/// - D1 It opens
///   for a key.
/// Trusts: the lock.
contract Door is IDoor {
    /// @notice What opens it,
    /// for 1 €.
    uint256 public constant KEY = 7 * 2;
    mapping(address owner => uint256 key) public keys;
    uint256 public tries = 3;
    /// @notice Nobody sees it.
    uint256 private secret;
    error Shut(Reason reason);
    /// @inheritdoc IDoor
    function open(uint256) external {}
    function _turn() internal {}
}`;

function listKeys(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(listKeys);
  if (typeof value !== "object" || value === null) return [];

  return Object.entries(value).flatMap(([key, inner]) => [key, ...listKeys(inner)]);
}

describe("The reference", () => {
  it("shows what a caller of a contract can meet, once, with its NatSpec", () => {
    const units = parseUnits(new Map([["contracts/Door.sol", Buffer.from(SOURCE)]]));
    const [ofInterface, ofContract] = units.map((unit) => renderUnit(unit, units));

    expect(ofInterface)
      .to.include(
        "**`function open(uint256 key) external`**\n\nOpens it for 1 €.\n\n- `key`: What to try, on two lines.",
      )
      .and.include("- Locked: The key is wrong.");
    expect(ofContract)
      .to.include("It inherits [IDoor](#idoor).")
      .and.include(
        "A door.\n\nTime model: none.\n\nGuarantees:\n\n- D1 It opens\n  for a key.\n\nTrusts: the lock.",
      )
      .and.include("**`uint256 public constant KEY = 7 * 2`**\n\nWhat opens it,\nfor 1 €.\n\n**`mapping(")
      .and.include("public keys`**\n\n**`uint256 public tries`**\n\n####")
      .and.include("**`error Shut(Reason reason)`**")
      .and.not.match(/function open|secret|Nobody|_turn/);
  });

  it("is refused while a new public declaration lacks its description", () => {
    const undescribed = listUndescribed(parseUnits(new Map([["contracts/Door.sol", Buffer.from(SOURCE)]])));
    const older = [
      "IDoor",
      "Door: mapping(address owner => uint256 key) public keys",
      "Door: uint256 public tries",
    ];
    const error = "Door: error Shut(Reason reason)";

    expect(undescribed).to.deep.equal([...older, error]);
    requireDescriptions(undescribed, undescribed);

    expect(() => {
      requireDescriptions(undescribed, older);
    }).to.throw(`above each:\n${error}`);
    expect(() => {
      requireDescriptions(older, undescribed);
    }).to.throw(`older-undescribed.txt:\n${error}`);
  });

  it("finds descriptions in every form, and takes no overload for an inherited function", () => {
    const source = `pragma solidity 0.8.37;
/// @dev The widest gate.
uint256 constant WIDEST = 9;
uint256 constant SHIFT = 2;
/// @notice The base.
contract Base {
    /// @notice Opens.
    function open(uint256 key) public virtual {}
    function shut() internal {}
}
/// @notice The gate.
contract Gate is Base {
    /** @notice Its
      * home. */
    string public constant HOME = "https://example.org/(  gate )"; // a link
    /** @notice On one line. */ uint256 public width;
    /// @notice After an empty line.

    uint256 public height;
    /// @notice
    uint256 public depth;
    /// @param key
    /// @return
    function knock(uint256 key) public returns (bool) {}
    /// @notice Who came last.
    // slither-disable-next-line constable-states
    address public visitor;
    ////////////////
    /**** Storage ****/
    uint256 public visits;
    function open(uint256 key) public override {}
    function open(address key) public {}
    function shut(uint256 key) public {}
    /// @inheritdoc IERC165
    function supportsInterface(bytes4) public {}
}`;
    const units = parseUnits(new Map([["contracts/Gate.sol", Buffer.from(source)]]));

    expect(renderUnit(units[0]!, units))
      .to.include("WIDEST = 9`**\n\nThe widest gate.\n\nThis constant has no getter")
      .and.not.include("SHIFT");
    expect(renderUnit(units[1]!, units))
      .to.include('HOME = "https://example.org/(  gate )"`**\n\nIts\nhome.')
      .and.include("width`**\n\nOn one line.")
      .and.include("height`**\n\nAfter an empty line.")
      .and.include("visitor`**\n\nWho came last.");
    expect(listUndescribed(units)).to.deep.equal([
      "Gate: uint256 public depth",
      "Gate: function knock(uint256 key)",
      "Gate: uint256 public visits",
      "Gate: function open(address key)",
      "Gate: function shut(uint256 key)",
    ]);
  });

  it("is refused while a name lacks its description, or a description its name", () => {
    expect(() => {
      requireDescribed(["a", "b"], ["a"], "keys.ts");
    }).to.throw("keys.ts does not describe b");
    expect(() => {
      requireDescribed(["a"], ["a", "c"], "keys.ts");
    }).to.throw("keys.ts describes c, which the code lacks");
  });

  it("names every key of the example policies that a DAO must review", () => {
    const words = new Set(readFileSync("docs/reference/parameters.md", "utf8").split(/\W+/));
    const example = readFileSync("deployments/parameters/ethereum.json", "utf8");
    const { steward, guardian } = JSON.parse(example) as Record<"steward" | "guardian", object>;
    const keys = listKeys([Object.values(steward), Object.values(guardian)]);

    expect(keys).to.include("driftBps");
    expect(keys.filter((key) => !words.has(key))).to.deep.equal([]);
  });
});

describe("The README's Solidity", () => {
  it("compiles against the package's interfaces", () => {
    const [, example] = /```solidity\n([^]*?)```/.exec(readFileSync("README.md", "utf8"))!;
    const files = globSync("contracts/{interfaces/I{RiskOracle,Committee*,Roster},types/*}.sol");
    const sources = Object.fromEntries(
      files.map((file) => [`@breakwater/${file}`, { content: readFileSync(file, "utf8") }]),
    );

    const solc = createRequire(import.meta.url)("solc") as { compile(input: string): string };
    const input = { language: "Solidity", sources: { ...sources, "Example.sol": { content: example } } };
    const { errors } = JSON.parse(solc.compile(JSON.stringify(input))) as { errors: { severity: string }[] };

    expect(errors.filter(({ severity }) => severity === "error")).to.deep.equal([]);
  });
});
