import { expect } from "chai";
import { network } from "hardhat";
import { deployMetaMorpho } from "../fixtures/adapters/deployMetaMorpho.ts";
import type { MetaMorphoVault } from "../fixtures/adapters/deployMetaMorpho.ts";
import { deployVaultV2 } from "../fixtures/adapters/deployVaultV2.ts";
import type { VaultV2 } from "../fixtures/adapters/deployVaultV2.ts";
import { GREEN, anExample, vaultReserves } from "../fixtures/anExample.ts";
import type { Example } from "../fixtures/anExample.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;
const [USDC, DELAY] = [10n ** 6n, 3 * 86_400];

describe("npx breakwater deploy on a MetaMorpho vault", function () {
  this.timeout(1_800_000);
  let world: MetaMorphoVault;
  let example: Example;
  const name = (markets: object): void => {
    example.edit((file) => (file["metaMorpho"] = { vault: world.address, markets }));
  };
  before(async () => {
    world = await deployMetaMorpho(connection);
    example = await anExample(connection, "metamorpho", { reserves: await vaultReserves(connection, world) });
  });
  after(() => example.close());

  it("names the right market where the file has another collateral's", async () => {
    name({ WETH: world.link.id });
    expect(await example.deploy("deployer").catch(String)).to.contain(
      `that collateral: name ${world.steth.id}.`,
    );
  });

  it("warns of what a cap cannot do, and is live once the owner has made the adapter curator", async () => {
    name({ WETH: world.steth.id });
    expect(await example.deploy("deployer"))
      .to.contain("its shareholders can still use an overpriced feed")
      .and.contain(`${world.link.id}, which no policy reaches`)
      .and.contain("every call goes through");
    await example.sign();
    expect(await example.check()).to.match(GREEN);
    expect((await example.configure()).pools[0]?.protocol).to.equal("morpho");
  });

  it("takes a new adapter for another market, and leaves the old one curator until the new policies are due", async () => {
    const first = example.addressOf("MetaMorphoVaultAdapter");
    name({ WETH: world.steth.id, WBTC: world.link.id });
    example.edit(({ guardian }) => (guardian["WBTC"] = guardian["WETH"]));
    expect(await example.deploy("dao")).to.contain("waits in the timelock until");
    expect(await world.vault.curator()).to.equal(first);
    await networkHelpers.time.increase(DELAY);
    await example.deploy("dao");
    expect(await example.check()).to.match(GREEN);
    expect(await world.vault.curator())
      .to.equal(example.addressOf("MetaMorphoVaultAdapter"))
      .and.not.equal(first);
  });
});

describe("npx breakwater deploy on a Morpho Vault V2", function () {
  this.timeout(1_800_000);
  let world: VaultV2;
  let example: Example;
  before(async () => {
    world = await deployVaultV2(connection);
    await world.lend(world.steth, 1_000n * USDC);
    const reserves = await vaultReserves(connection, world);
    example = await anExample(connection, "morpho-vault-v2", {
      morphoVaultV2: { vault: world.address },
      reserves,
    });
  });
  after(() => example.close());

  it("asks the owner for one role, counts the cap in what the vault lends, and leaves the curator", async () => {
    await example.deploy("deployer");
    expect(await example.sign()).to.deep.equal([
      "Make the adapter a sentinel of the vault",
      "Set the policies of WETH",
    ]);
    expect(await example.check()).to.match(GREEN);
    const { markets } = example.read("deployments/trial/deployment.json") as {
      markets: { WETH: { marketId: string } };
    };
    const steward = await ethers.getContractAt("CollateralSteward", example.addressOf("CollateralSteward"));
    const { rules } = await steward.policyOf(markets.WETH.marketId);
    expect(rules.map(({ anchor }) => anchor)).to.deep.equal([0n, 0n, 1_000_000n * USDC, 0n]);
    expect(await world.vault.curator()).to.equal(world.dao.address);
    expect((await example.configure()).pools[0]?.protocol).to.equal("morpho");
  });

  it("refuses an anchor above the vault's cap, and adds a collateral with the same adapter", async () => {
    example.edit(({ steward }) => (steward["WBTC"] = steward["WETH"]));
    expect(await example.deploy("dao").catch(String)).to.contain("The vault's cap on WBTC is 400000 USDC");
    example.edit(
      ({ steward, guardian }) => ([steward["WBTC"], guardian["WBTC"]] = [undefined, guardian["WETH"]]),
    );
    expect(await example.deploy("dao")).not.to.contain("MorphoVaultV2Adapter");
    await networkHelpers.time.increase(DELAY);
    await example.deploy("deployer");
    expect(await example.check()).to.match(GREEN);
  });

  it("says how to revoke a raise that would undo a freeze", async () => {
    const { vault, steth, raiseOf, address, deployer } = world;
    await vault.submit(raiseOf(steth, 2_000_000n * USDC));
    const guardian = await ethers.getImpersonatedSigner(example.addressOf("PauseGuardian"));
    await networkHelpers.setBalance(guardian.address, 10n ** 18n);
    const adapter = await ethers.getContractAt(
      "MorphoVaultV2Adapter",
      example.addressOf("MorphoVaultV2Adapter"),
      guardian,
    );
    await adapter.raise(address, steth.params.collateralToken, 3);
    const [, data, to] = /by sending (\w+) to (\w+)/.exec(await example.check().catch(String)) ?? [];
    await deployer.sendTransaction({ to: to!, data: data! });
    expect(await example.check()).to.match(GREEN);
  });
});
