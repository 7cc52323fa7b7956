import { expect } from "chai";
import type { TrialFile } from "../../fixtures/aTrial.ts";
import { STANDS } from "../place.ts";
import { testLife } from "./life.ts";
import { PROTOCOLS } from "./table.ts";

const FAULTS: readonly (readonly [words: string, spoil: (file: TrialFile) => unknown])[] = [
  ["is for chain 1, the endpoint serves 31337", (file) => Object.assign(file, { chainId: 1 })],
  ["has no code on this chain", (file) => (file.addressesProvider = `0x${"12".repeat(20)}`)],
  ["The feed of WETH says", ({ reserves }) => (reserves["WETH"]!.feed = reserves["LINK"]!.feed)],
  ["keeps no rounds", (file) => (file.reserves["WETH"]!.feed = file.addressesProvider)],
  [
    "eModes names [3]",
    ({ steward }) => Object.assign(steward["WETH"]!, { eModes: { fromBand: 1, followed: [], left: [3] } }),
  ],
  [
    "WETH has an LTV of 8000",
    ({ reserves }) => Object.assign(reserves["WETH"]!, { liquidationThresholdBps: 84_00 }),
  ],
];

describe("A deployment on Aave", function () {
  this.timeout(600_000);
  const { loadNew, loadLive } = testLife(PROTOCOLS.aave);

  it("replaces the guardian alone, and notices a role that its old adapter gets back", async () => {
    const { aave, readAddress, appointSuccessors, completeReplacement, deploy } = await loadLive();
    const adapter = readAddress("AaveV3PauseAdapter");
    const readRoles = () => Promise.all([aave.acl.isEmergencyAdmin(adapter), aave.acl.isRiskAdmin(adapter)]);

    await appointSuccessors("PauseGuardian");
    expect(await readRoles()).to.deep.equal([true, true]);

    expect(await completeReplacement()).to.have.members(["PauseGuardian", "AaveV3PauseAdapter"]);
    expect(await readRoles()).to.deep.equal([false, false]);

    await aave.acl.addRiskAdmin(adapter);
    expect(await deploy("dao"))
      .to.contain(`"Revoke Aave's RISK_ADMIN from ${adapter}" is not done`)
      .and.contain(STANDS);
  });

  for (const [words, spoil] of FAULTS)
    it(`refuses parameters that the chain contradicts: ${words}`, async () => {
      expect(await (await loadNew()).findRefusal(spoil)).to.contain(words);
    });
});
