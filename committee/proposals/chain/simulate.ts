import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import type { Block } from "../../chain/chain-reader.ts";
import type { Question } from "../../pool/probes.ts";
import { addressesIn } from "../decode/arguments.ts";
import { decodeActions, flatten } from "../decode/calls.ts";
import { ETHER, effectsOf } from "../effects/called.ts";
import { wantedBy } from "../effects/observed.ts";
import type { ProposalJson, ProposalSnapshot, Simulation } from "../snapshot.ts";
import { constantsIn, readCreated, readRebuilt } from "../simulation/code.ts";
import { readEvents } from "../simulation/events.ts";
import { readLoans } from "../simulation/loans.ts";
import type { BookReader } from "../simulation/loans.ts";
import { isUnknown } from "../effects/unread.ts";
import { addPriceSources, describePools, findMarkets } from "../simulation/markets.ts";
import { NoSimulation, openRun } from "../simulation/run.ts";
import type { Payload, SimulatingReader } from "../simulation/run.ts";
import { readTwins } from "../simulation/twins.ts";
import { SLOTS, roleOf, powersOf, readBalances, readChanges, readGrants } from "../simulation/watch.ts";
import type { Canceller } from "./canceller.ts";
import { readGainedTokens, readGainedVotes } from "../simulation/voting-power.ts";
import { mapInChunks } from "./votes.ts";
import { createCodeReader } from "./code.ts";
import { SimulationPauses } from "./pauses.ts";
import type { SimulationFailure } from "./pauses.ts";

export interface SimulationInput extends Payload {
  readonly proposalId: bigint;
  /** Whose balances of what are compared, beside those of the tokens that the calls name; the zero address is ether. */
  readonly treasury: readonly Hex[];
  readonly tokens: readonly Hex[];
  /** The DAO's contracts, the most important first: they are watched whether the calls name them or not. */
  readonly estate?: readonly Hex[];
  /** The DAO's lending pools, beside those of the simulator. */
  readonly pools?: readonly Hex[];
  /** The contract that keeps the DAO's votes. */
  readonly votesAt?: Hex | null;
  /** At Venus it is another contract than `votesAt`. */
  readonly votingToken?: Hex | null;
  readonly proposer?: Hex;
  /** Their roles are watched, whichever contract takes them away. */
  readonly cancellers?: readonly Canceller[];
  /** The block whose loans are compared; without it none are. */
  readonly block?: Block;
  /** Whether this round's score can fix the proposal's class. */
  readonly decides?: boolean;
}

type SimulationJson = NonNullable<ProposalJson["simulation"]>;

/** Makes proposals' calls where they leave nothing behind. */
export type Simulator = ReturnType<typeof createSimulator>;

/** Tries within one round, where the calls end differently each time. */
const MOST_TRIES = 3;

/** What a simulation reads beside the calls' own runs. */
export interface SimulationSources {
  readonly readBook: BookReader;
  readonly readCode: (address: Hex, at: SimulatingReader) => Promise<Hex>;
  /** These are always watched, because a call to a feed does not lead to the pool that reads it. */
  readonly pools: readonly Hex[];
}

/** The simulation is null where no endpoint can tell, and the failure then says why. */
interface Attempt {
  readonly simulation: SimulationJson | null;
  readonly failure: SimulationFailure | null;
}

/** Runs a proposal in `eth_call`s with state overrides, whose every part is fixed, so that two members get the same. */
export async function attemptSimulation(
  input: SimulationInput,
  at: SimulatingReader,
  { readBook, readCode, pools }: SimulationSources,
): Promise<Attempt> {
  for (let tries = 1; ; tries++) {
    try {
      const watched = unique([...pools, ...(input.pools ?? [])]);
      const simulation = await simulate(input, at, readBook, watched, (address) => readCode(address, at));
      return { simulation: toJson(simulation), failure: null };
    } catch (error) {
      if (!(error instanceof NoSimulation)) throw error;

      if (error.code === "UNSTEADY" && tries < MOST_TRIES) continue;

      return { simulation: null, failure: { code: error.code, message: error.message } };
    }
  }
}

/** Simulates in this process, as the commands do. */
export function createSimulator(
  log: Pick<Logger, "warn">,
  readBook: BookReader = () => Promise.resolve(null),
  pools: readonly { readonly pool: Hex }[] = [],
) {
  const pauses = new SimulationPauses(log);
  const sources = { readBook, readCode: createCodeReader(), pools: pools.map(({ pool }) => pool) };

  /** What the calls change at the block; null where no endpoint can tell. */
  const simulateUnlessPaused = async (
    input: SimulationInput,
    at: SimulatingReader,
  ): Promise<SimulationJson | null> => {
    if (!pauses.takeTurn(input, input.decides === true)) return null;

    const { simulation, failure } = await attemptSimulation(input, at, sources);
    pauses.note(input, failure);
    return simulation;
  };

  return Object.assign(simulateUnlessPaused, { hasFailed: pauses.hasFailed.bind(pauses) });
}

const toJson = (simulation: Simulation): SimulationJson =>
  JSON.parse(
    JSON.stringify(simulation, (_, value: unknown) => (typeof value === "bigint" ? String(value) : value)),
  ) as SimulationJson;

/** Of the addresses that a proposal names, of those in their code, and of the DAO's contracts: so many are watched. */
const MOST_NAMED = 48;
const MOST_CONSTANTS = 24;
const MOST_ESTATE = 80;
/** A proxy's code is short. */
const LONGEST_PROXY = 2 * 6_000;

const unique = (addresses: readonly Hex[], most = Infinity): Hex[] => [...new Set(addresses)].slice(0, most);

async function simulate(
  input: SimulationInput,
  at: SimulatingReader,
  readBook: BookReader,
  pools: readonly Hex[],
  codeOf: (address: Hex) => Promise<Hex>,
): Promise<Simulation> {
  const {
    actions,
    governor,
    timelock,
    treasury,
    tokens,
    estate = [],
    proposer,
    cancellers = [],
    block,
  } = input;
  const plain = await openRun(input, at);
  const calls = decodeActions(actions);
  const here = flatten(calls).filter(({ isRemote }) => !isRemote);
  const named = unique(
    [...here.map(({ target }) => target), ...here.flatMap(({ body }) => addressesIn(body))],
    MOST_NAMED,
  );
  const own = unique([timelock ?? governor, governor, ...treasury]);
  const known = unique([...own, ...pools, ...unique(estate, MOST_ESTATE)]);
  const constants = unique((await mapInChunks(named, codeOf)).flatMap(constantsIn), MOST_CONSTANTS);
  const withCode = async (addresses: readonly Hex[]): Promise<Hex[]> => {
    const read = await mapInChunks(addresses, codeOf);
    return addresses.filter((_, i) => read[i] !== "0x");
  };
  const inner = (await mapInChunks(known, codeOf)).flatMap((code) =>
    isProxy(code) ? constantsIn(code) : [],
  );
  const reached = await withCode(unique([...known, ...inner, ...named, ...constants]));
  const markets = await findMarkets(reached, { ...plain, accounts: own }, codeOf);
  const contracts = unique([...reached, ...markets.flatMap(({ parts }) => parts)]);
  const codes = await mapInChunks(contracts, async (address) => [address, await codeOf(address)] as const);
  const proxies = new Map(codes.filter(([, code]) => isProxy(code)));
  const wrapped = proxies.size === 0 || plain.reverts !== null ? plain : await openRun(input, at, proxies);
  // Reading a proxy's storage costs its calls a little gas, which some do not have.
  const run = wrapped.reverts === null ? wrapped : plain;
  const called = effectsOf(calls);
  const powers = contracts.flatMap((contract) => powersOf(contract, run !== plain && proxies.has(contract)));
  const changes = await readChanges(
    [
      ...powers,
      ...cancellers.map(({ roleSource, role, address }) => roleOf(roleSource, role, address)),
      ...markets.flatMap(({ probes }) => probes),
    ],
    wantedBy(called),
    run,
  );
  const concerned = [
    ...here.flatMap((call) => [call.target, ...(isUnknown(call) ? addressesIn(call.body) : [])]),
    ...called.flatMap(({ target, to, money }) => [target, to, money?.from ?? null]),
    ...changes.map(({ target }) => target),
  ];
  // Only an unknown call is weighed by them.
  const seen = here.some(isUnknown)
    ? await Promise.all(markets.map((one) => addPriceSources(one, run.before)))
    : markets;
  const outcome = {
    reverts: run.reverts,
    skipped: [...run.skipped],
    ...filled({ unmet: [...run.unmet], pools: describePools(seen, pools, new Set(concerned)) }),
  };
  if (run.reverts !== null) return { ...outcome, balances: [], ...filled({ changes }) };
  const paid = unique(
    called.flatMap(({ money, call }) => (call?.isRemote ? [] : (money?.token ?? []))),
    MOST_NAMED,
  );
  const votingToken = input.votingToken ?? ETHER;
  const approved = called.flatMap(({ kind, money }) => (kind === "approval" && money ? money.token : []));
  const watched = unique([...tokens, ETHER, ...reached, ...paid, votingToken]);
  const { balances, held } = await readBalances(watched, own, run, [votingToken, ...approved]);
  const gainers = unique([...(proposer ? [proposer] : []), ...named, ...constants]).filter(
    (one) => !own.includes(one),
  );
  const { grants, holders: withRoles } = await readGrants(contracts, held, gainers, run);
  const gainedVotes = input.votesAt ? await readGainedVotes(input.votesAt, own, gainers, run) : 0n;
  const moved = [votingToken, ...balances.map(({ token }) => token), ...paid].filter(
    (one) => one !== input.votesAt,
  );
  // At Venus, what is staked has counted as votes already.
  const holders = gainers.filter((one) => one !== input.votesAt);
  const gainedTokens = input.votesAt ? await readGainedTokens(moved, holders, run) : [];
  const events = await readEvents(plain, own, at);
  const bookOf = async (pool: Hex) => (block === undefined ? null : readBook(pool, block, at.signal));
  const loans = await readLoans(markets, changes, run, bookOf);
  const targets = new Set(here.flatMap(({ target, selector }) => (selector === null ? [] : target)));
  const created = await readCreated(
    named.filter((one) => targets.has(one) && !reached.includes(one)),
    run,
  );
  const rebuilt = await readRebuilt(called, changes, run);
  const twins = await readTwins(markets, { called, changes }, run, at);
  const roleHolders = unique(withRoles).filter((one) => concerned.includes(one));
  return {
    ...outcome,
    balances,
    ...filled({
      changes: [...changes, ...grants],
      ...loans,
      created,
      rebuilt,
      twins,
      roleHolders,
      gainedTokens,
    }),
    ...(gainedVotes > 0n && { gainedVotes }),
    ...(events && { events }),
  };
}

const isProxy = (code: Hex): boolean =>
  code.length < LONGEST_PROXY && code.includes(SLOTS.implementation.slice(2));

/** The lists that have something in them. */
const filled = <T extends Record<string, readonly unknown[]>>(lists: T): Partial<T> =>
  Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0)) as Partial<T>;

/** Who makes the calls of a snapshot; null if it does not say, or has none. */
export const payloadOf = ({ actions, accounts }: ProposalSnapshot): Payload | null =>
  actions && accounts && { actions, governor: accounts.governor, timelock: accounts.executor };

/** What valuing an account with many reserves takes. */
const MOST_GAS = 4_000_000;

/**
 * Asks contracts before and after a proposal's calls, which run without the score conditions that fail now. Null where the
 * endpoint cannot simulate, or the calls revert.
 */
export async function readAround(
  payload: Payload,
  questions: readonly Question[],
  at: SimulatingReader,
): Promise<readonly { readonly before: Hex | null; readonly after: Hex | null }[] | null> {
  try {
    const run = await openRun(payload, at);
    if (run.reverts !== null) return null;
    const asked = questions.map((one) => ({ gas: MOST_GAS, ...one }));
    const [before, after] = [await run.before(asked), await run.after(asked)];
    return asked.map((_, i) => ({ before: before[i] ?? null, after: after[i] ?? null }));
  } catch (error) {
    if (error instanceof NoSimulation) return null;
    throw error;
  }
}
