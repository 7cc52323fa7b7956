import { expect } from "chai";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ZeroAddress, parseEther } from "ethers";
import { network } from "hardhat";
import { loadConfig } from "../../../committee/config.ts";
import type { BorrowerState } from "../../../committee/page/borrower/types.ts";
import type { KeeperState } from "../../../committee/jobs/deleverager/state.ts";
import { holdingHead, serveRpc } from "../../../scripts/local-chain/rpc.ts";
import type { RpcSource } from "../../../scripts/local-chain/rpc.ts";
import { prepareKeeper } from "../../../committee/commands/keeper.ts";
import { readCommandLine } from "../../../committee/commands/arguments.ts";
import type { InputOf } from "../../../committee/commands/arguments.ts";
import { GREEN } from "../../fixtures/anExample.ts";
import { KEYS } from "../../fixtures/aTrial.ts";
import { eventually, holdsWithin } from "../../fixtures/committee/aCommittee.ts";
import { deployDeleverager } from "../../fixtures/deployDeleverager.ts";
import { startConfiguredNode } from "../../fixtures/committee/aConfiguredNode.ts";
import type { ConfiguredNode } from "../../fixtures/committee/aConfiguredNode.ts";
import { runBreakwater } from "../../fixtures/runBreakwater.ts";
import { KEEPER, KEEPER_KEY } from "../jobs/deleverager/aKeeper.ts";
import { anExchange } from "../jobs/deleverager/anExchange.ts";
import { aReceiver, closeAll } from "../alerts/aWebhook.ts";

`)}`;

const ask = ({ node }: ConfiguredNode, path: string): Promise<Response> =>
  fetch(`http://${node.httpAddress}${path}`);
const listChecks = ({ node }: ConfiguredNode): string =>
  node
    .checks()
    .map(({ name }) => name)
    .join(" ");

describe("A node without a seat, on a chain without Multicall3", function () {
  this.timeout(300_000);
  const running: ConfiguredNode[] = [];
  let started = 0;
  let world: Awaited<ReturnType<typeof openWorld>>;

  async function openWorld() {
    const connection = await network.create();
    const suite = await deployDeleverager(connection);
    const server = await serveRpc(connection.provider, 0);

    return {
      ...suite,
      connection,
      server,
      url: `http://127.0.0.1:${server.port}`,
      folder: mkdtempSync(join(tmpdir(), "seatless-")),
      pool: await suite.aave.pool.getAddress(),
      address: await suite.deleverager.getAddress(),
      start: await connection.networkHelpers.takeSnapshot(),
    };
  }

  async function run(...words: readonly string[]) {
    const { code, stdout, stderr } = await runBreakwater(world.folder, words);

    return { code, output: stdout + stderr };
  }

  async function start(sections: object): Promise<ConfiguredNode> {
    const file = join(world.folder, writeConfig(`node-${++started}.json`, sections));
    running.push(await startConfiguredNode(file, { provider: world.connection.provider }));

    return running.at(-1)!;
  }

  /** What `keeper` starts with these options, on the endpoints that they name. */
  async function startKeeper(...options: readonly string[]): Promise<ConfiguredNode> {
    const { config, key } = await prepareKeeper(readCommandLine(["keeper", ...options]) as InputOf<"keeper">);
    running.push(await startConfiguredNode(config, { keeperKey: key }));

    return running.at(-1)!;
  }

  const writeConfig = (file: string, sections: object): string => {
    const chain = { chainId: 31_337, rpcUrls: [world.url] };
    const base = {
      name: file,
      chain,
      http: { listen: "127.0.0.1:0" },
      store: `${file}.sqlite`,
    };
    writeFileSync(join(world.folder, file), JSON.stringify({ ...base, ...sections }));
    return file;
  };

  before(async () => {
    world = await openWorld();
  });
  afterEach(async () => {
    await Promise.all(running.splice(0).map((node) => node.close()));
    await closeAll();
    await world.start.restore();
  });
  after(async () => {
    await world.server.close();
    rmSync(world.folder, { recursive: true });
  });

  it("alerts without a deployment or a key", async () => {
    const receiver = await aReceiver();
    // The fixture has just minted its tokens.
    const rules = { "supply-jump": "off" };
    const node = await start({
      pools: [{ pool: world.pool }],
      tripwires: { rules, webhook: receiver.url },
    });
    await node.waitFor("tripwire.ready");
    await eventually("readiness", async () => (await ask(node, "/readyz")).ok);

    expect(listChecks(node)).to.equal("started endpoints head store sending tripwires");
    expect(await (await ask(node, "/metrics")).text()).to.match(
      /breakwater_check_ok\{check="tripwires".*\} 1/,
    );
    expect(receiver.taken).to.deep.equal([]);

    await world.setPrice("WETH", 20_000);
    await world.connection.networkHelpers.mine();
    await eventually("the alert", () => receiver.taken.length > 0);
    expect(receiver.taken[0]).to.contain("WETH").and.contain("The rule only alerts.");
  });

  it("keeps an alert that nobody saw in its timeline, across a restart", async () => {
    const sections = { pools: [{ pool: world.pool }], page: { listen: "127.0.0.1:0" }, store: "timeline.db" };
    const tripwires = { rules: { "supply-jump": "off" } };
    const first = await start({ ...sections, tripwires });
    await first.waitFor("tripwire.ready");

    await world.setPrice("WETH", 20_000);
    await world.connection.networkHelpers.mine();
    await first.waitFor("tripwire.tripped");
    await first.close();

    const { page } = await (await start(sections)).waitFor("node.ready");
    expect(await (await fetch(`http://${String(page)}/api/timeline.csv`)).text()).to.contain("to $20,000");
  });

  it("serves a loan from the deleverager's address alone", async () => {
    await world.protect();
    const sections = { deleverager: { address: world.address }, page: { listen: "127.0.0.1:0" } };
    const node = await start(sections);
    const { page } = await node.waitFor("node.ready");

    const answer = await fetch(`http://${String(page)}/api/loan?address=${world.borrower.address}`);
    const { protection } = ((await answer.json()) as BorrowerState).pools[0]!;
    expect(protection).to.deep.include({ obstacles: [], isProtected: false });
    expect(protection!.terms).to.include({ lowTriggerBps: 115_00 });
  });

  it("is not ready while it names a pool that it cannot watch", async () => {
    const node = await start({ pools: [{ pool: world.address }], tripwires: {} });
    await node.waitFor("tripwire.unsupported");

    expect((await ask(node, "/readyz")).status).to.equal(503);
    expect(node.node.checks().at(-1)!.advice).to.contain("its prices cannot be watched");
  });

  it("is configured from a pool's address or from parameters, and passes the doctor", async () => {
    const { aave, url, pool, folder } = world;
    const secondPrices = { feeds: [aave.feeds["DAI"]] };
    const reserves = { USDC: { token: aave.tokens["USDC"], secondPrices } };
    writeFileSync(
      join(folder, "parameters.json"),
      JSON.stringify({ chainId: 31_337, addressesProvider: aave.providerAddress, reserves }),
    );

    const configure = async (out: string, ...options: readonly string[]) => {
      const { code, output } = await run("config", "--rpc", url, "--out", out, ...options);
      expect(code, output).to.equal(0);
      return loadConfig(join(folder, out));
    };
    const ofPool = await configure("of-pool.json", "--pool", pool);
    const ofParameters = await configure("of-parameters.json", "--parameters", "parameters.json");

    for (const { pools } of [ofPool, ofParameters])
      expect(pools.map((entry) => entry.pool)).to.deep.equal([pool.toLowerCase()]);
    expect(ofPool.tripwires!.assets).to.deep.equal({});
    expect(Object.values(ofParameters.tripwires!.assets)[0]!.feeds).to.deep.equal([
      aave.feeds["DAI"]!.toLowerCase(),
    ]);
    expect((await run("config", "--rpc", url, "--pool", aave.tokens["USDC"]!)).output).to.contain(
      "is no Aave v3 pool",
    );

    const examine = (watched: string) =>
      run("doctor", "--config", writeConfig("examined.json", { pools: [{ pool: watched }], tripwires: {} }));
    const well = await examine(pool);
    const unwell = await examine(world.address);
    expect(well.code, well.output).to.equal(0);
    expect(well.output).to.match(/ok +chain: 31337.*lacks Multicall3[^]*ok +tripwires: \d+ assets/);
    expect(unwell.code).to.equal(2);
    expect(unwell.output).to.match(/FAIL +tripwires: .* cannot be watched/);
  });

  it("deploys a deleverager alone, whose record check and config take", async () => {
    const { aave, url, folder, connection } = world;
    const [deployer, admin] = await connection.ethers.getSigners();
    const writeParameters = (owner: string): void => {
      const parameters = {
        chainId: 31_337,
        addressesProvider: aave.providerAddress,
        deleverager: { admin: owner },
      };
      writeFileSync(join(folder, "alone.json"), JSON.stringify(parameters));
    };
    writeParameters(admin!.address);
    writeFileSync(join(folder, "deployer.key"), KEYS.deployer);
    const given = ["--parameters", "alone.json", "--rpc", url];

    expect((await run("deploy", ...given)).output).to.contain("Nothing was sent.");
    expect((await run("deploy", ...given, "--key", "file://deployer.key", "--send")).output).to.contain(
      "The deleverager is live.",
    );
    expect((await run("check", ...given)).output).to.match(GREEN);

    const record = ["--deployment", "deployments/alone/deployment.json", "--rpc", url];
    await run(
      "config",
      ...record,
      "--keeper-key",
      "deployer.key",
      "--page",
      "127.0.0.1:0",
      "--out",
      "kept.json",
    );
    const { deleverager, pools } = loadConfig(join(folder, "kept.json"));
    const contract = await connection.ethers.getContractAt("Deleverager", deleverager!.address, admin);
    expect(await contract.oracle()).to.equal(ZeroAddress);
    expect(deleverager!.keeper).to.equal(`file://${join(folder, "deployer.key")}`);
    expect(pools[0]!.pool).to.equal(world.pool.toLowerCase());

    await contract.disable(aave.tokens["WETH"]!);
    writeParameters(deployer!.address);
    const { code, output } = await run("check", ...given);
    expect(code).to.equal(1);
    expect(output)
      .to.contain(`${admin!.address} holds DEFAULT_ADMIN_ROLE`)
      .and.contain(`${aave.tokens["WETH"]!} is disabled`);
  });

  it("repays a loan with a new key that holds only gas money, beside a second keeper in a dry run", async () => {
    const { aave, connection, url, address } = world;
    const exchange = await anExchange(connection);
    await exchange.open(aave.tokens["WETH"]!, aave.tokens["USDC"]!, 130, 1_000_000);
    await world.protect();
    await world.setPrice("WETH", 130);

    const [account = ""] = /0x\w{40}/.exec((await run("keys", "--keeper", "--out", "keys")).output) ?? [];
    await connection.networkHelpers.setBalance(account, parseEther("1"));
    const key = join(world.folder, "keys/keeper.json");
    const options = ["--rpc", url, "--deleverager", address, "--router", exchange.router, "--key", key];

    const { node: dry } = await startKeeper(...options, "--dry-run");
    await eventually(
      "a look",
      () => (dry.status() as { deleverager: KeeperState }).deleverager.borrowers === 1,
    );
    expect(await connection.ethers.provider.getTransactionCount(account)).to.equal(0);

    const keeper = await startKeeper(...options);
    await eventually("the repayment", async () => (await world.healthOf()) > 1.15);
    expect(await (await world.token("USDC")).balanceOf(account)).to.be.above(0n);
    await eventually("readiness", async () => (await ask(keeper, "/readyz")).ok);
    expect(listChecks(keeper)).to.equal("started endpoints head store sending deleverager successor");

    const taken = await run("keeper", ...options, "--status", keeper.node.httpAddress);
    expect(taken.code).to.equal(2);
    expect(taken.output).to.contain("the port is in use. Free it or change --status.");
  });

  it("repays past a stalled endpoint through its endpoint for sending, and alerts while that refuses", async () => {
    const { aave, connection, url, address, folder } = world;
    const exchange = await anExchange(connection);
    await exchange.open(aave.tokens["WETH"]!, aave.tokens["USDC"]!, 130, 1_000_000);
    await world.protect();
    await connection.networkHelpers.setBalance(KEEPER, parseEther("1"));
    writeFileSync(join(folder, "keeper.key"), KEEPER_KEY.privateKey);

    const relay = { isRefusing: true };
    const request: RpcSource["request"] = (call) =>
      relay.isRefusing ? Promise.reject(new Error("the relay is closed")) : connection.provider.request(call);
    const stalling = holdingHead(connection.provider);
    const servers = [await serveRpc(stalling, 0), await serveRpc({ request, on: () => undefined }, 0)];
    const [stallingUrl, relayUrl] = servers.map(({ port }) => `http://127.0.0.1:${port}`) as [string, string];
    const receiver = await aReceiver();

    const chain = ["--rpc", `${stallingUrl},${url}`, "--send-rpc", relayUrl, "--router", exchange.router];
    const key = join(folder, "keeper.key");
    const keeper = await startKeeper(
      ...chain,
      "--deleverager",
      address,
      "--key",
      key,
      "--webhook",
      receiver.url,
    );
    const mineUntil = (what: string, isSo: () => boolean | Promise<boolean>): Promise<void> =>
      eventually(what, () => connection.networkHelpers.mine().then(() => holdsWithin(3_000, isSo)));

    await stalling.hold(async () => {
      await world.setPrice("WETH", 130);
      await mineUntil("the alert", () => receiver.taken.join().includes("the relay is closed"));
      expect(await connection.ethers.provider.getTransactionCount(KEEPER)).to.equal(0);

      relay.isRefusing = false;
      await mineUntil("the repayment", async () => (await world.healthOf()) > 1.15);
    });

    expect(await keeper.waitFor("endpoint.stalled")).to.include({ host: new URL(stallingUrl).host });
    await Promise.all(servers.map((server) => server.close()));
  });

  it("refuses a keeper's wrong input with a sentence", async () => {
    const secret = "11".repeat(32);
    writeFileSync(join(world.folder, "empty.key"), secret);
    const closed = await aReceiver();
    closed.close();

    const given = { rpc: world.url, deleverager: world.address, key: "empty.key" };
    const faults: readonly (readonly [Partial<typeof given>, string])[] = [
      [{}, "has no gas money on chain 31337"],
      [{ deleverager: world.pool }, "is no Deleverager on chain 31337"],
      [{ rpc: closed.url }, "Check that --rpc is the URL of a JSON-RPC endpoint."],
      [{ key: "missing.key" }, "There is no file missing.key"],
      [{ key: secret }, "never the key itself"],
    ];
    for (const [fault, words] of faults) {
      const options = Object.entries({ ...given, ...fault }).flatMap(([name, value]) => [`--${name}`, value]);
      const { code, output } = await run("keeper", ...options);

      expect(code, output).to.equal(2);
      expect(output).to.contain(words).and.not.contain(secret);
    }
  });
});
