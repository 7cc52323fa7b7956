import { expect } from "chai";
import { Play } from "../../../scripts/dev/play.ts";
import type { Prices } from "../../../scripts/simulation/price-path.ts";

describe("The play of August 2024", () => {
  it("takes ether through the crash, ends by itself, and then begins anew", async () => {
    const play = new Play();
    const prices = [1];
    const passHour = ({ WETH }: Prices) => Promise.resolve(prices.push(prices.at(-1)! * WETH));

    play.start();
    while (play.state.isRunning) await play.step(passHour);

    expect(play.state).to.deep.equal({
      played: prices.length - 1,
      hours: prices.length - 1,
      isRunning: false,
    });
    expect(Math.min(...prices)).to.be.below(0.8);

    play.start();
    expect(play.state).to.include({ played: 0, isRunning: true });
  });
});
