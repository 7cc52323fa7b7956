// What a real chain has before Breakwater comes: the lender, price feeds, and members with gas money.
import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { deploySimpleLender } from "./test/worlds.ts";

const LENDER_FILE = "lender.json";
const MEMBER_FILES = [1, 2, 3, 4].map((number) => `keys${number}/member.json`);

function readJson(file, command) {
  if (!existsSync(file)) throw new Error(`There is no ${file}: run ${command} in this folder first.`);
  return JSON.parse(readFileSync(file, "utf8"));
}

/** `dev` keeps a folder for each port. This reads the one of the port that Hardhat is connected to. */
async function readDevRecord({ networkConfig }) {
  const { port } = new URL(await networkConfig.url.getUrl());
  const file = `.breakwater/${port === "8545" ? "dev" : `dev-${port}`}/deployments/dev/deployment.json`;
  if (existsSync(file)) return readJson(file);

  throw new Error(
    `Hardhat's network localhost uses port ${port}, but this folder has no ${file}. Run npx breakwater dev --port ${port} here. ` +
      "If dev already runs on another port, put that port into networks.localhost.url in hardhat.config.ts.",
  );
}

/** The lender that an earlier run has left on this chain; null if there is none. */
export async function findLender({ ethers }) {
  if (!existsSync(LENDER_FILE)) return null;

  const { target, asset } = readJson(LENDER_FILE);
  if ((await ethers.provider.getCode(target)) === "0x") return null;

  const lender = await ethers.getContractAt("SimpleLender", target);
  return { lender, target, asset, base: await ethers.getContractAt("ExampleToken", await lender.base()) };
}

async function createLender(connection) {
  const market = await deploySimpleLender(connection);
  const [deployer] = await connection.ethers.getSigners();

  // The deployer pays the members' bonds.
  await market.base.mint(deployer, connection.ethers.parseEther("4000"));
  return market;
}

async function createLenderOn(connection, feed) {
  const market = await createLender(connection);
  const { lender, asset } = market;

  await lender.list(asset, { ...(await lender.termsOf(asset)).toObject(), feed });
  return market;
}

/** PEARL costs what WETH costs on the chain of `dev`, whose feeds have the past rounds that the models read. */
async function prepareDevChain(connection) {
  const { ethers } = connection;
  const { WETH, WBTC } = (await readDevRecord(connection)).feeds;
  const members = MEMBER_FILES.map((file) => readJson(file, "npx breakwater keys"));

  const [deployer] = await ethers.getSigners();
  for (const { gas } of members) await deployer.sendTransaction({ to: gas, value: ethers.parseEther("10") });

  let market = await findLender(connection);
  if (market === null) {
    market = await createLenderOn(connection, WETH);
    writeFileSync(LENDER_FILE, JSON.stringify({ target: market.target, asset: market.asset }));
  }

  return { ...market, feeds: { PEARL: WETH, WETH, WBTC }, signers: members.map(({ signer }) => signer) };
}

/** Of the chains that `dev` has started in this folder, the feeds of the one that has been forked. */
async function findForkedFeeds({ ethers }) {
  for (const file of globSync(".breakwater/dev*/deployments/dev/deployment.json")) {
    const { feeds } = readJson(file);
    if ((await ethers.provider.getCode(feeds.WETH)) !== "0x") return feeds;
  }

  throw new Error(
    "This example forks the chain of npx breakwater dev: start that in this folder, and name its endpoint in --fork.",
  );
}

/** A real project names its lender and its feeds here. The rehearsal replaces the signers with its own nodes. */
async function prepareFork(connection, signers) {
  const { WETH, WBTC } = await findForkedFeeds(connection);
  const market = (await findLender(connection)) ?? (await createLenderOn(connection, WETH));

  return { ...market, feeds: { PEARL: WETH, WETH, WBTC }, signers };
}

export async function prepareChain(connection) {
  if (connection.networkName === "localhost") return prepareDevChain(connection);

  const accounts = await connection.ethers.getSigners();
  const signers = accounts.slice(1, 5).map(({ address }) => address);
  if (connection.networkName === "breakwater-fork") return prepareFork(connection, signers);

  const market = await createLender(connection);
  return { ...market, feeds: { PEARL: market.feed.target }, signers };
}
