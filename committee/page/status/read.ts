// One look at the whole committee, from the chain alone.
import { formatEther } from "ethers";
import type { Block } from "../../chain/chain-reader.ts";
import { readFees } from "../../chain/fees.ts";
import { LOCAL_CHAINS } from "../../chain/progress.ts";
import { ALL_COLLATERAL, MARKET_KIND, WRITE_OFFS, readRoster, readSeats } from "../../chain/roster.ts";
import type { Market, Roster } from "../../chain/roster.ts";
import type { PinnedRpc, Rpc } from "../../chain/rpc.ts";
import { readOptionalViews, readViews } from "../../chain/views.ts";
import type { Act } from "../../jobs/hooks/acts.ts";
import { actsDue, capActsDue, cappedAssets, isFault } from "../../jobs/hooks/due.ts";
import { committeeAbi, oracleAbi } from "../../lib/abi.ts";
import { currencySymbolOf } from "../../lib/currency.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { RISK_NAMES, trueOf } from "../../lib/words.ts";
import { readLimits } from "../timeline/limits.ts";
import { Lookups } from "../timeline/lookups.ts";
import { describeLimit } from "../timeline/restrictions.ts";
import { RISK_KINDS, findSources, keepReadable } from "../timeline/sources.ts";
import type { TimelineConfig } from "../timeline/sources.ts";
import { readFreezeTerms } from "./freezes.ts";
import type { CommitteeAt } from "./freezes.ts";
import { listMemberProblems } from "./members.ts";
import { readLastRounds } from "./signers.ts";
import type { CommitteeStatus, MarketStatus, MemberStatus } from "./types.ts";

export interface StatusConfig extends Pick<TimelineConfig, "pools" | "hooks"> {
  /** A gate without a pool has no oracle of markets. */
  readonly chain: TimelineConfig["chain"] & {
    readonly chainId: number;
    readonly committee: Hex;
    readonly oracle?: Hex | undefined;
  };
  /** By signer, as far as they are known. */
  readonly gasAccounts: ReadonlyMap<Hex, Hex>;
}

interface Look extends CommitteeAt {
  readonly config: StatusConfig;
  readonly rpc: Rpc;
}

type Findings = Pick<CommitteeStatus, "markets" | "restrictions" | "due" | "needs" | "problems">;

/** The gas limit of a freeze on Aave. */
const FREEZE_GAS = 2_000_000n;
/** IRiskOracle.Status. */
const STALE = 1n;
/** Ten of Ethereum's blocks. */
const HEAD_MAX_AGE_SECONDS = 120;

const ACT_WORDS: Readonly<Record<Act, string>> = {
  tighten: "the steward's look at a higher risk",
  trigger: "the guardian's look at the score",
  lowerThreshold: "a step of the liquidation threshold",
  update: "a move of the trailing caps",
  queueLoosening: "the queuing of a raise",
  executeLoosening: "a queued raise",
};

export async function readStatus(
  config: StatusConfig,
  rpc: Rpc,
  signal: AbortSignal,
): Promise<CommitteeStatus> {
  const { chainId, committee, oracle, multicall } = config.chain;
  const head = await rpc.head(signal);
  const at = { reader: rpc, multicall, blockHash: head.hash, signal };

  const roster = oracle === undefined ? null : await readRoster(oracle, committee, at);
  const seats = roster ?? (await readSeats(committee, at));
  const rosters = await readOptionalViews(
    seats.members.map(({ index }) => committeeAbi.at(committee).roster(1n << BigInt(index))),
    at,
  );
  const look = { config, rpc, head, at, seats };

  const [lastRounds, gas, findings] = await Promise.all([
    roster &&
      oracle &&
      readLastRounds(roster, head, { rpc, domain: { chainId: BigInt(chainId), oracle }, signal }),
    readGas(seats.members, look),
    roster && oracle
      ? readMarkets(roster, oracle, look)
      : { markets: [], restrictions: [], due: [], needs: [], problems: [] },
  ]);

  const oldestRound = roster ? Number((head.timestamp - roster.maxAge) / roster.roundLength) : Infinity;
  const members = seats.members.map(({ index, signer, operator, modelHash, suspended }) => ({
    member: index,
    signer,
    operator,
    modelHash,
    isSuspended: suspended,
    isModelRetired: !suspended && rosters[index] === null,
    lastRound: lastRounds?.get(signer) ?? null,
    isSigning: Number(lastRounds?.get(signer)) >= oldestRound,
    gas: gas[index] ?? null,
  }));
  const needs = [
    {
      purpose: "a score",
      members: seats.quorum,
      models: seats.minModels,
      operators: seats.minOperators,
    } as const,
    ...findings.needs,
  ];
  const round = roster && Number(head.timestamp / roster.roundLength);

  return {
    block: { number: Number(head.number), time: Number(head.timestamp) },
    quorum: seats.quorum,
    round,
    members,
    ...findings,
    needs,
    problems: [
      ...listHeadProblems(head, chainId),
      ...listMemberProblems({ members, needs, round }),
      ...findings.problems,
    ],
  };
}

function listHeadProblems({ timestamp }: Block, chainId: number): string[] {
  const age = Math.round(Date.now() / 1_000 - Number(timestamp));

  return age > HEAD_MAX_AGE_SECONDS && !LOCAL_CHAINS.has(chainId)
    ? [`The endpoint's newest block is ${age} seconds old, so nothing here is known to be true now.`]
    : [];
}

async function readGas(
  members: Roster["members"],
  { config, rpc, at }: Look,
): Promise<MemberStatus["gas"][]> {
  const { maxFeePerGas } = await readFees(config.chain.chainId, rpc, at.signal);

  return Promise.all(
    members.map(async ({ signer }) => {
      const address = config.gasAccounts.get(signer);
      if (address === undefined) return null;

      const wei = BigInt((await rpc.send("eth_getBalance", [address, "latest"], at.signal)) as string);
      return { address, balance: formatEther(wei), paysForFreeze: wei >= FREEZE_GAS * maxFeePerGas };
    }),
  );
}

async function nameMarket(
  { kind, target, subject }: Market,
  lookups: Lookups,
  at: PinnedRpc,
): Promise<string> {
  const isOfPool = subject === WRITE_OFFS || subject === ALL_COLLATERAL;
  const { name } = await lookups.name(target, isOfPool ? target : subject, at);

  return kind === MARKET_KIND.Collateral ? name : `${name} (${RISK_NAMES[RISK_KINDS[kind] ?? "price"]})`;
}

async function readMarkets(roster: Roster, oracle: Hex, look: Look): Promise<Findings> {
  const { config, at } = look;
  const lookups = new Lookups(currencySymbolOf(config.chain.chainId) ?? "Native coin");
  const markets = await Promise.all(
    roster.markets.map(async (market): Promise<MarketStatus> => {
      const [[[{ score, round }, status]], name] = await Promise.all([
        readViews([oracleAbi.at(oracle).score(market.id)] as const, at),
        nameMarket(market, lookups, at),
      ]);

      return { id: market.id, name, scoreBps: round === 0n ? null : Number(score), isStale: status <= STALE };
    }),
  );

  const problems = trueOf([markets.every(({ isStale }) => isStale) && "No market has a fresh score."]);
  const orUnknown = <Answer>(what: string, reading: Promise<Answer>): Promise<Answer | null> =>
    reading.catch((error: unknown) => {
      problems.push(`${what} cannot be read: ${messageOf(error)}`);
      return null;
    });

  const readRestrictions = async (): Promise<string[]> => {
    const sources = keepReadable(await findSources(config, roster.markets, [], at));
    const limits = await readLimits(config, sources, () => [], { at, markets: roster.markets, lookups });

    return limits.filter((limit) => limit.mayBeUsual !== true).map((limit) => `${describeLimit(limit)}.`);
  };
  const [restrictions, due, freezes] = await Promise.all([
    orUnknown("The restrictions", readRestrictions()),
    orUnknown("What is due", readDue(markets, oracle, look)),
    orUnknown("The guardian", readFreezes(markets, look)),
  ]);

  return {
    markets,
    restrictions,
    needs: freezes?.needs ?? [],
    due: due?.map(({ sentence }) => sentence) ?? null,
    problems: [
      ...problems,
      ...(freezes?.problems ?? []),
      ...(due ?? []).flatMap(({ isBlocked, sentence }) => (isBlocked ? sentence : [])),
    ],
  };
}

async function readDue(markets: readonly MarketStatus[], oracle: Hex, { config, rpc, at }: Look) {
  const { steward = null, guardian = config.chain.guardian ?? null, caps = null } = config.hooks ?? {};
  const deps = {
    rpc,
    signal: at.signal,
    contracts: { steward, guardian, caps, oracle, multicall: at.multicall },
  };

  const readings = [
    ...markets.map(
      ({ id }) =>
        () =>
          actsDue(id, deps),
    ),
    ...(await cappedAssets(deps)).map((id) => () => capActsDue(id, deps)),
  ];
  const acts = [];
  for (const read of readings) acts.push(...(await read()));

  return acts.map((one) => {
    const name = markets.find(({ id }) => id === one.marketId)?.name ?? one.marketId;
    const state = one.refusal === null ? "is due" : `is held up: ${one.refusal.replace(/\.$/, "")}`;

    return { sentence: `For ${name}, ${ACT_WORDS[one.act]} ${state}.`, isBlocked: isFault(one) };
  });
}

async function readFreezes(
  markets: readonly MarketStatus[],
  { config, ...look }: Look,
): Promise<Pick<Findings, "needs" | "problems">> {
  const guardian = config.hooks?.guardian ?? config.chain.guardian;
  if (guardian === undefined)
    return { needs: [], problems: ["No guardian is known, so nothing says that members could freeze."] };

  const terms = await Promise.all(markets.map(({ id }) => readFreezeTerms(guardian, id, look)));
  const needs = terms.flatMap((one) =>
    typeof one === "object" ? ({ purpose: "a freeze", ...one } as const) : [],
  );
  const problems = markets.flatMap(({ name }, place) =>
    typeof terms[place] === "string" ? `Members could not freeze ${name}: ${terms[place]}.` : [],
  );

  if (needs.length + problems.length === 0)
    problems.push(
      "No policy lets members freeze anything. If the DAO's proposal still waits, that ends with its execution.",
    );

  return { needs: [...new Map(needs.map((one) => [JSON.stringify(one), one])).values()], problems };
}
