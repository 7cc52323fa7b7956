import { expect } from "chai";
import { renderUnit } from "../../scripts/tools/docs/reference/contracts.ts";
import { listAdvisedFiles, requireAdvice } from "../../scripts/tools/docs/reference/error-advice.ts";
import { listAbiErrors, parseUnits } from "../../scripts/tools/docs/reference/solidity.ts";

const toSources = (source: string): ReadonlyMap<string, Buffer> =>
  new Map([["contracts/Door.sol", Buffer.from(`pragma solidity 0.8.37;\n${source}`)]]);

function checkAdvice(source: string): void {
  const sources = toSources(source);

  requireAdvice(parseUnits(sources), listAbiErrors(sources));
}

describe("The reference's advice on errors", () => {
  it("follows the error's description", () => {
    const source = `contract Door {
      /// @notice The key does not fit.
      /// @custom:advice Try
      /// another key.
      /// @param key What was tried.
      error WrongKey(uint256 key);
    }`;
    const units = parseUnits(toSources(source));

    checkAdvice(source);
    expect(renderUnit(units[0]!, units)).to.match(
      /The key does not fit\.\n\n- `key`: What was tried\.\n\nWhat to do: Try another key\.$/,
    );
  });

  it("is required of each error that a contract declares, and may not be empty", () => {
    const source = `contract Door {
      /// @notice The door is locked.
      error Locked();
      /// @custom:advice
      /// @notice The door is stuck.
      error Stuck();
    }`;

    expect(() => {
      checkAdvice(source);
    }).to.throw("`/// @custom:advice` above each:\ncontracts/Door.sol: Locked\ncontracts/Door.sol: Stuck");
  });

  it("is required of each error that a contract inherits", () => {
    const source = `import {AccessControl} from "@openzeppelin/contracts/access/AccessControl.sol";
      import {Pausable} from "@openzeppelin/contracts/utils/Pausable.sol";
      contract Door is AccessControl, Pausable {}`;

    expect(() => {
      checkAdvice(source);
    }).to.throw(/inherited-errors\.ts:\nEnforcedPause\nExpectedPause$/);
  });

  it("is required in the scopes core, governance and canceller", () => {
    expect(listAdvisedFiles()).to.include.members([
      "contracts/interfaces/IRiskOracle.sol",
      "contracts/interfaces/IGovernorRiskGate.sol",
      "contracts/interfaces/IRiskCanceller.sol",
    ]);
  });
});
