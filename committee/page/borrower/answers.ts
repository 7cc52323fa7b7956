import type { Rpc } from "../../chain/rpc.ts";
import type { PoolConfig } from "../../config.ts";
import { deleveragerAbi } from "../../lib/abi.ts";
import type { Clock } from "../../lib/clock.ts";
import { isHex, lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { HealthCheck } from "../../lib/http-server.ts";
import type { Logger } from "../../lib/logger.ts";
import { readView } from "../../chain/views.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import { describeStoppage } from "../../jobs/deleverager/service.ts";
import type { LoanKeeper } from "../../jobs/deleverager/service.ts";
import { refuse } from "../report.ts";
import { createPoolReader, describeAavePool } from "./loans.ts";
import type { AtBlock, Judge } from "./loans.ts";
import type { BorrowerState } from "./types.ts";

/** All answers within this time are read at one block, and each address once. */
const SPELL_MS = 15_000;
/** Addresses that are read in a spell. More would take the endpoints from the rounds. */
const MOST_ADDRESSES = 10;
const LONGEST_MS = 45_000;

/** All that "My loan" needs. None of it takes a seat on a committee. */
export interface LoanRouteDeps {
  readonly config: {
    readonly chain: { readonly multicall: Hex };
    readonly pools: readonly PoolConfig[];
    readonly deleverager?: { readonly address: Hex } | undefined;
  };
  readonly rpc: Rpc;
  readonly log: Logger;
  readonly clock: Pick<Clock, "now">;
  /** The node's own. */
  readonly keeper?: LoanKeeper | undefined;
  readonly checks?: () => readonly HealthCheck[];
}

/** While this check fails, the keeper and the page may both be looking at the past. One endpoint of two may be down without that. */
const CHAIN_CHECK = "head";

/** The node's keeper, which counts as stopped while the node sees no new blocks. */
function gateKeeper({ keeper, checks }: LoanRouteDeps): LoanKeeper | undefined {
  if (keeper === undefined || checks === undefined) return keeper;

  const isStalled = (): boolean => checks().some(({ name, ok }) => !ok && name === CHAIN_CHECK);
  return {
    readService: async (...question) =>
      isStalled() ? describeStoppage("ChainStalled") : keeper.readService(...question),
  };
}

/** What a node knows of loans besides the chain. */
interface Knowledge<More> {
  /** Once for each spell; null while the node has nothing to say. */
  readonly read: () => Promise<More | null>;
  readonly createJudge: (entry: PoolConfig) => Judge<AtBlock & More>;
}

/** Answers GET /api/loan. */
export function createLoanRoute<More extends object>(deps: LoanRouteDeps, knowledge: Knowledge<More>) {
  const { config, rpc, clock } = deps;
  const source = { ...deps, keeper: gateKeeper(deps), deleverager: config.deleverager?.address };
  const listReaders = createReaderList(config, (entry) =>
    createPoolReader(entry, source, knowledge.createJudge(entry)),
  );

  const readMoment = async () => {
    const signal = AbortSignal.timeout(LONGEST_MS);
    const [more, head] = await Promise.all([knowledge.read(), rpc.head(signal)]);
    if (more === null) return null;

    const at = { reader: rpc, multicall: config.chain.multicall, blockHash: head.hash, signal };
    const moment = { ...more, time: Number(head.timestamp), block: Number(head.number), at };

    return { moment, readers: await listReaders(moment) };
  };
  const begin = () => ({
    endsAt: clock.now() + SPELL_MS,
    reading: readMoment(),
    answers: new Map<Hex, Promise<BorrowerState | null>>(),
  });
  let spell: ReturnType<typeof begin> | null = null;

  const readAnswer = async (address: Hex, reading: ReturnType<typeof readMoment>) => {
    const found = await reading;
    if (found === null) return null;

    const { moment, readers } = found;
    const pools = await Promise.all(readers.map((read) => read(address, moment)));

    return {
      address,
      time: moment.time,
      block: moment.block,
      pools: pools.map((pool) => ({ ...pool, words: PROTOCOLS[pool.protocol].words })),
    };
  };

  return async (query: URLSearchParams): Promise<BorrowerState | null> => {
    const asked = query.get("address");
    if (!isHex(asked, 20))
      return refuse("Name an address, 0x and 40 hexadecimal digits: /api/loan?address=ADDRESS.");
    const address = lowerHex(asked);

    if (spell === null || clock.now() >= spell.endsAt) spell = begin();
    const { reading, answers } = spell;
    if (!answers.has(address) && answers.size >= MOST_ADDRESSES)
      return refuse("This node is asked about many loans. Try again in a few seconds.");

    const answer = answers.get(address) ?? readAnswer(address, reading);
    answers.set(address, answer);

    return answer;
  };
}

/** A reader for each of `pools`, and one for the deleverager's pool where they lack it. */
function createReaderList<Reader>(
  { pools, deleverager }: LoanRouteDeps["config"],
  open: (entry: PoolConfig) => Reader,
): (moment: AtBlock) => Promise<readonly Reader[]> {
  const named = pools.map(open);
  let all: readonly Reader[] | null = null;

  return async ({ at }) => {
    if (deleverager === undefined) return named;
    if (all !== null) return all;

    try {
      const served = await readView(deleveragerAbi.at(deleverager.address).pool(), at);
      all = pools.some(({ pool }) => pool === served) ? named : [...named, open(describeAavePool(served))];

      return all;
    } catch (error) {
      // An Aave pool says itself that its protection is unread.
      if (pools.some(({ protocol }) => protocol === "aave")) return named;
      throw error;
    }
  };
}
