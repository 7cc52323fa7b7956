import { expect } from "chai";
import { rationed } from "../../../../committee/jobs/tripwires/evidence.ts";
import { createDice } from "../../../simulator/dice.ts";
import { ScriptedPool } from "./aScriptedPool.ts";
import { PROPERTIES } from "./properties.ts";
import type { PropertyName } from "./properties.ts";

/** TRIPWIRE_SEEDS=500 tries more. */
const SEEDS = Number(process.env["TRIPWIRE_SEEDS"] ?? 4);

const holds = (name: PropertyName) => async () => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    await PROPERTIES[name](createDice(seed)).catch((error: unknown) => {
      throw new Error(`Seed ${seed}: ${(error as Error).message}`, { cause: error });
    });
  }
};

describe("The tripwires, on seeded sources, prices, outages, restarts and liftings", function () {
  this.timeout(SEEDS * 10_000);

  it("W1 count no source that the pool's oracle reads", holds("ownOracle"));
  it("W2 take no price from a pool that was pushed where it has no liquidity", holds("pushedPool"));
  it("W2 take a pool that is sold out for an upper bound", holds("soldOutPool"));
  it("W3 trip as the two honest sources of three say", holds("oneBadOfThree"));
  it("W3 are not silenced by further honest sources", holds("furtherHonestSource"));
  it("W4 count a feed for as long as its heartbeat says, and no longer", holds("heartbeat"));
  it("W4 see a depeg behind a rate while ether moves", holds("depegBehindRate"));
  it("W5 judge after a restart as a watcher that ran", holds("restart"));
  it("W6 order a lifted freeze again only for a gap that the DAO has not named", holds("lifting"));
  it("W8 call an asset blind exactly when a fall would trip nothing", holds("blindness"));
  it(
    "W9 freeze the asset whose price is wrong, and only alert where two cannot be told apart",
    holds("pairOfAssets"),
  );

  it("W7 give a peer's evidence one request at a time, and 64 in all", async () => {
    const { rpc, signal } = new ScriptedPool().deps;
    let [open, most] = [0, 0];
    const head = async () => {
      most = Math.max(most, ++open);
      return rpc.head(signal).finally(() => open--);
    };
    const few = rationed({ ...rpc, head });
    const results = await Promise.allSettled(Array.from({ length: 100 }, () => few.head(signal)));
    expect([most, results.filter(({ status }) => status === "fulfilled").length]).to.deep.equal([1, 64]);
  });
});
