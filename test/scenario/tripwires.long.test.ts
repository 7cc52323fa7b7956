import { expect } from "chai";
import { incident } from "../../scripts/demo/incident.ts";
import { STORIES } from "../../scripts/demo/incident/stories.ts";
import { runScenario } from "../fixtures/runScenario.ts";

const RULE_OF = {
  "stuck-feed": "stuck-price",
  "pumped-feed": "price-jump",
  "unbacked-mint": "backing-short",
};

describe("Known losses, on the real Aave and its twin", function () {
  this.timeout(600_000);

  for (const [name, rule] of Object.entries(RULE_OF)) {
    it(`${name}: five of seven nodes freeze the market before the bulk of the loss, and caps limit one transaction`, async () => {
      const { result } = await runScenario(incident(name, STORIES.get(name)!), { kill: 2 });
      const { tripwire, guarded, control, oneTransaction } = result;
      expect(result.committee).to.include({ members: 7, killed: 2 });
      expect(tripwire.rule).to.equal(rule);
      expect(tripwire.blocksToFreeze).to.be.within(2, 3);
      expect(control.badDebtUsd).to.be.above(9e6);
      expect(guarded.badDebtUsd).to.be.below(control.badDebtUsd / 10);
      expect(oneTransaction.guarded.badDebtUsd).to.be.within(1, oneTransaction.control.badDebtUsd / 5);
      const { vault } = result;
      expect(vault !== undefined).to.equal(name === "stuck-feed");
      if (vault === undefined) return;
      expect(vault.tripwire.secondsToFreeze).to.be.within(1, 1_800);
      expect(vault.guarded).to.include({ withdrawnUsd: 13.5e6, borrowedUsd: 0 });
      expect(vault.control).to.include({ withdrawnUsd: 0, borrowedUsd: 13.5e6 });
      expect(vault.guarded.badDebtUsd, "earlier loans are lost all the same").to.be.above(0);
    });
  }
});
