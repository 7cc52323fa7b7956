import { MaxUint256, Wallet, ZeroAddress, ZeroHash, id } from "ethers";
import type { BaseContract, Log } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { observationDigest } from "../../committee/consensus/report/observation.ts";
import { packScores } from "../../committee/consensus/report/scores.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { DAY_HOURS, HOUR_S } from "../../scripts/market-data/hours.ts";
import type { Offer } from "./offers.ts";
import { CAPITAL_USD, FALL_BPS, PRICINGS, TERMS, UNITS_PER_USD } from "./settings.ts";

const DAY_S = DAY_HOURS * HOUR_S;
/** Labels the members' model in the registry, and has no effect on a score. */
const MODEL_HASH = id("cover replay") as Hex;

export type Deployment = Awaited<ReturnType<typeof deployPools>>;
export type Market = Deployment["markets"][number];

async function deployOracle({ ethers }: NetworkConnection, keys: readonly Wallet[], admin: string) {
  const registry = await ethers.deployContract("ModelRegistry", [admin, admin]);
  await registry.propose(MODEL_HASH, MODEL_HASH, "replay");
  await registry.startShadow(MODEL_HASH, MODEL_HASH, "replay");
  await registry.activate(MODEL_HASH);

  const seats = keys.map(({ address }, member) => {
    const weightBps = Math.floor((100_00 + member) / keys.length);
    return { signer: address, operator: address, modelHash: MODEL_HASH, weightBps };
  });
  const committee = await ethers.deployContract("Committee", [registry, ZeroAddress, admin, admin]);
  await committee.configure(seats, Math.floor((keys.length - 1) / 3), 1, 1);

  return ethers.deployContract("RiskOracle", [committee, HOUR_S, TERMS.maxScoreAge, admin]);
}

/** Deploys the real oracle and one real pool for each pricing. Only the feeds and the token are stand-ins. */
export async function deployPools(connection: NetworkConnection, assets: number, members: number) {
  const { ethers } = connection;
  const { address: account } = await ethers.provider.getSigner();
  const keys = Array.from({ length: members }, (_, member) => new Wallet(id(`cover replay ${member}`)));
  const oracle = await deployOracle(connection, keys, account);

  const token = await ethers.deployContract("DemoToken", ["Dollar", "USD", 6]);
  await token.mint(account, 2n ** 100n);

  const feeds = [];
  while (feeds.length < assets) feeds.push(await ethers.deployContract("ScriptedAggregator"));

  const listings = [];
  for (const pricing of PRICINGS) {
    const times = [HOUR_S, DAY_S, HOUR_S, DAY_S] as const;
    const pool = await ethers.deployContract("CoverPool", [token, oracle, ...times, account, account]);
    await token.approve(pool, MaxUint256);
    await pool.deposit(CAPITAL_USD * UNITS_PER_USD, account);
    listings.push(...feeds.map((feed, asset) => ({ pricing, pool, feed, asset })));
  }

  const event = { kind: 0, threshold: FALL_BPS, horizon: DAY_S };
  await oracle.configureMarkets(
    listings.map(({ pool, feed, asset }) => ({
      ...event,
      target: pool,
      subject: id(`${asset}`),
      referenceFeed: feed,
    })),
  );

  const ids = await oracle.marketIds();
  const markets = listings.map((listing, i) => ({ ...listing, marketId: ids[i] ?? ZeroHash }));
  for (const { pool, marketId } of markets) await pool.list(marketId, TERMS);

  const { chainId } = await ethers.provider.getNetwork();
  const domain = { chainId, oracle: oracle.target as Hex };
  const configDigest = (await oracle.configDigest()) as Hex;

  return { connection, account, keys, oracle, feeds, markets, domain, configDigest };
}

/** Sends at a fixed time, so that every run gives the same figures. Plain requests are faster than ethers' own. */
export async function sendAt(
  { connection: { provider }, account }: Deployment,
  time: number,
  { target }: BaseContract,
  data: string,
): Promise<string> {
  await provider.request({ method: "evm_setNextBlockTimestamp", params: [time] });

  const params = [{ from: account, to: target, data }];
  return (await provider.request({ method: "eth_sendTransaction", params })) as string;
}

export async function read(
  { connection, account }: Deployment,
  { target }: BaseContract,
  data: string,
): Promise<string> {
  const params = [{ from: account, to: target, data }, "latest"];
  return (await connection.provider.request({ method: "eth_call", params })) as string;
}

/** The fields of a transaction's first event. Throws if that is not the named one. */
export async function readEvent(
  { connection }: Deployment,
  hash: string,
  contract: BaseContract,
  name: string,
): Promise<Record<string, unknown>> {
  const request = { method: "eth_getTransactionReceipt", params: [hash] };
  const { logs } = (await connection.provider.request(request)) as { readonly logs: readonly [Log] };

  return contract.interface.decodeEventLog(name, logs[0].data, logs[0].topics).toObject();
}

/** Has every member sign its scores of one hour's offers, so that the oracle itself finds the median and the spread. */
export async function submitScores(
  deployment: Deployment,
  offers: readonly Offer[],
  time: number,
): Promise<void> {
  const { connection, keys, oracle, markets, domain, configDigest } = deployment;
  await connection.ethers.provider.send("evm_mine", [time]);

  const block = await connection.ethers.provider.getBlock("latest");
  const header = {
    round: BigInt(Math.floor(time / HOUR_S)),
    observedAt: BigInt(time),
    blockNumber: BigInt(block?.number ?? 0),
    blockHash: block?.hash as Hex,
  };

  const votes = markets.map(
    ({ asset, pricing }) => offers.find((offer) => offer.asset === asset)?.scoresBps[pricing],
  );
  const marketMask = votes.reduce((mask, vote, i) => (vote ? mask + 2 ** i : mask), 0);
  const flags = { outOfDistribution: false, degraded: false };

  const observations = keys.map(({ signingKey }, member) => {
    const scores = packScores(votes.map((vote) => ({ scoreBps: vote?.[member] ?? null, ...flags })));
    const signed = { snapshotRoot: ZeroHash as Hex, explanationRoot: ZeroHash as Hex, scores };
    const digest = observationDigest(domain, { ...header, ...signed, configDigest, modelHash: MODEL_HASH });
    const { r, yParityAndS: vs } = signingKey.sign(digest);

    return { member, ...signed, r, vs };
  });

  const report = { ...header, marketMask, observations };
  await sendAt(deployment, time, oracle, oracle.interface.encodeFunctionData("submit", [report]));
}
