import { expect } from "chai";
import { network } from "hardhat";
import { deployVenus, toRatio, VENUS_KINDS, VENUS_NETWORK } from "../../../fixtures/adapters/deployVenus.ts";
import { SET_FACTOR } from "../../../fixtures/adapters/venusWorld.ts";
import { call } from "../aProposal.ts";
import { simulated } from "./aSimulatedMarket.ts";

const connection = await network.create(VENUS_NETWORK);

for (const kind of VENUS_KINDS)
  describe(`A proposal on Venus's ${kind} pool`, () => {
    const aPool = () => deployVenus(connection, kind);

    /** Reviews one call on the comptroller, whose first argument is made from WETH's market. */
    async function review(encode: (market: string) => ReturnType<typeof call>) {
      const { address, markets } = await connection.networkHelpers.loadFixture(aPool);
      const told = await simulated(connection, [[address, encode(markets[0]!.address)]]);

      return { class: told.class, does: told.does.join(" ") };
    }

    it("is Low for a deep cut of a collateral factor, and Strict for the same cut of a threshold", async () => {
      const ofFactor = await review((market) => call(SET_FACTOR, market, toRatio(0.5), toRatio(0.85)));
      const ofBoth = await review((market) => call(SET_FACTOR, market, toRatio(0.5), toRatio(0.55)));

      expect([ofFactor.class, ofBoth.class]).to.deep.equal(["Low", "Strict"]);
      expect(ofBoth.does).to.contain("from 85.0 % to 55.0 %");
    });

    it("names the actions that it pauses, and is not Low where it stops repayments", async () => {
      const told = await review((market) =>
        call("setActionsPaused(address[],uint8[],bool)", [market], [3], true),
      );

      expect(told.class).not.to.equal("Low");
      expect(told.does).to.contain("Stops repayments");
    });

    it("is Strict where it forces the liquidation of healthy loans", async () => {
      const told = await review((market) => call("setForcedLiquidation(address,bool)", market, true));

      expect(told.class).to.equal("Strict");
      expect(told.does).to.contain("however healthy");
    });
  });
