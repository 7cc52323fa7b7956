import { globSync } from "node:fs";
import { expect } from "chai";
import type { DrillName } from "../../../scripts/rehearse/types.ts";
import { aPoolWithALoan } from "../../fixtures/adapters/compoundV2World.ts";
import { deployComet } from "../../fixtures/adapters/deployComet.ts";
import { aHighChain, aNarrowEndpoint } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { aWorkplace } from "../../fixtures/fork/aWorkplace.ts";
import { passWeeks } from "../../fixtures/fork/feeds.ts";

const connection = await aHighChain();
const { ethers } = connection;

describe("A rehearsal with drafted parameters, on a source that cannot list a call's slots", function () {
  this.timeout(1_800_000);
  const place = aWorkplace();
  let server: Awaited<ReturnType<typeof aNarrowEndpoint>>;

  const rehearse = (pool: string, ...drills: DrillName[]) =>
    place.rehearse(["--fork", server.url, "--pool", pool], ...drills, "rungs", "roles", "values");

  before(async () => {
    server = await aNarrowEndpoint(connection);
  });

  after(async () => {
    await server.close();
    place.remove();
  });

  it("passes on Compound v3", async () => {
    const market = await deployComet(connection);
    await market.upgrade();
    await market.lend(100_000n * 10n ** 6n);
    await market.borrow(await ethers.provider.getSigner(5), { weth: 100n, owed: 10_000n });
    await passWeeks(connection, { WETH: market.weth.feed, WBTC: market.wbtc.feed, USDC: market.base.feed });

    const { passed, failures } = await rehearse(market.address, "holds");

    expect(failures).to.deep.equal([]);
    expect(passed).to.deep.equal(["holds", "rungs", "roles", "values"]);

    const [draft] = globSync("pool-*.json", { cwd: place.folder });
    const { steward } = JSON.parse(place.read(draft!)) as { steward: Record<string, { bands: unknown[] }> };
    expect(steward["WETH"]!.bands).to.have.length(2);
  });

  it("passes on Compound v2", async () => {
    const { pool, weth, wbtc, usdc, bnb } = await aPoolWithALoan(connection);
    await passWeeks(connection, { WETH: weth.feed, WBTC: wbtc.feed, USDC: usdc.feed, LINK: bnb.feed });

    const { passed, failures } = await rehearse(pool.address);

    expect(failures).to.deep.equal([]);
    expect(passed).to.deep.equal(["rungs", "roles", "values"]);
  });
});
