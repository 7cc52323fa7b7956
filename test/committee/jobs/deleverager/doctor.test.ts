import { expect } from "chai";
import type { SigningKey } from "ethers";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { network } from "hardhat";
import { diagnoseDeleverager } from "../../../../committee/commands/doctor/deleverager.ts";
import { aCheck } from "../../../fixtures/committee/aCheck.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { KEEPER_KEY, aKeeper, deploySelling } from "./aKeeper.ts";
import type { Selling } from "./aKeeper.ts";
import { anExchange } from "./anExchange.ts";

const connection = await network.create();

describe("The doctor of a keeper", () => {
  let kept: Selling;
  let folder: string;
  before(async () => {
    kept = await deploySelling(connection);
    folder = mkdtempSync(join(tmpdir(), "breakwater-keeper-"));
    writeFileSync(join(folder, "key"), KEEPER_KEY.privateKey);
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  async function examine(section = {}, keys: SigningKey[] = []): Promise<string[]> {
    const { lines, check } = aCheck();
    const { address, multicall, aave, router } = kept;
    const deleverager = {
      address,
      router,
      keeper: `file://${join(folder, "key")}`,
      gasFeed: aave.feeds.WETH,
      ...section,
    };
    const config = aConfig({ chain: { multicall }, deleverager });

    await diagnoseDeleverager({ ...aKeeper(kept), config, check, keys }, new AbortController().signal);
    return lines;
  }
  const findFaults = async (...what: Parameters<typeof examine>): Promise<string> =>
    (await examine(...what)).filter((line) => line.startsWith("FAIL")).join();

  it("asks for no capital, and names the collaterals that cannot be sold", async () => {
    expect(await findFaults()).to.equal("");
    expect((await examine()).slice(-2)).to.deep.equal([
      "ok keeper's capital: none, and flash loans need none",
      "ok keeper's routes: 2 of 6 collaterals can be sold, but not WBTC, wstETH, LINK, DAI",
    ]);
  });

  it("names a wrong address, a shared key, and a router that is missing, wrong or without pools", async () => {
    expect(await findFaults({ address: kept.pool })).to.include("is no Deleverager");
    expect(await findFaults({}, [KEEPER_KEY])).to.include("a key of its own");
    expect(await findFaults({ router: undefined })).to.include("knows no router");
    expect(await findFaults({ router: kept.pool })).to.include("is not Uniswap's SwapRouter02");
    expect(await findFaults({ router: (await anExchange(connection)).router })).to.include("has no pool");
  });
});
