// What the simulated contracts answer, through Multicall3 or alone. All else reverts.
import { id } from "ethers";
import { ACCEPTED_GAPS } from "../../committee/lib/accepted-gaps.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { Cache } from "./keys.ts";
import { aggregate3, word } from "./multicall.ts";
import type { Word } from "./multicall.ts";
import {
  AT,
  EMERGENCY_SECONDS,
  GENESIS,
  MAX_AGE_SECONDS,
  MIN_MODELS,
  ROUND_SECONDS,
  SECOND_FEEDS,
  WATCHED,
} from "./state.ts";
import type { Block, Setup } from "./state.ts";

/** The words of the answer to a call with this first argument; null where it reverts. */
type View = (block: Block, argument: Hex, target: Hex) => readonly Word[] | null;

const zeros = (count: number): number[] => new Array<number>(count).fill(0);
const ofSetup =
  (view: (setup: Setup, argument: Hex) => readonly Word[] | null): View =>
  ({ state }, argument) =>
    view(state.setup, argument);

/** Feeds speak at every full hour, and have done so for this long before the first block. */
const PAST_HOURS = 760;
const FIRST_HOUR = GENESIS / 3_600 - PAST_HOURS;
const newestRoundAt = ({ time }: Block) => Math.floor(time / 3_600) - FIRST_HOUR;

/** With 8 decimals. */
function priceOf(feed: Hex, round: number): number {
  const swing = 0.004 * Math.sin(round) + 0.006 * Math.cos(0.37 * round + Number(feed.slice(0, 4)));
  return Math.round((feed === AT.BTC ? 8_000 : 200) * (1 + swing) * 1e8);
}

/** The asset is worth as much as ether. */
function roundOf(block: Block, feed: Hex, round: number): readonly Word[] | null {
  const [{ priced, feedFaults }, time] = [block.state, (FIRST_HOUR + round) * 3_600];
  const fault = feed === AT.ownFeed ? "echo" : feedFaults[feed];
  if (fault === "down" || round < 1 || round > newestRoundAt(block)) return null;
  const share = fault === undefined ? 1 : { echo: priced, low: 0.2 }[fault];
  return [round, Math.round(priceOf(feed === AT.BTC ? feed : AT.ETH, round) * share), time, time, round];
}

const FEED: Record<string, View> = {
  "decimals()": () => [8],
  "latestRoundData()": (block, _, feed) => roundOf(block, feed, newestRoundAt(block)),
  "getRoundData(uint80)": (block, round, feed) => roundOf(block, feed, Number(round)),
};

const ORACLE: Record<string, View> = {
  "configDigest()": ofSetup(({ configDigest }) => [configDigest]),
  "roundLength()": () => [ROUND_SECONDS],
  "maxAge()": () => [MAX_AGE_SECONDS],
  "marketIds()": ofSetup(({ markets }) => [32, markets.length, ...markets.map((one) => one.id)]),
  "marketOf(bytes32)": ofSetup(({ markets }, marketId) => {
    const found = markets.find((one) => one.id === marketId);
    return found === undefined ? null : Object.values(found).slice(1);
  }),
  "score(bytes32)": ({ state }, marketId) => {
    const { scoreBps = 0, round = 0, observedAt = 0 } = state.scores[marketId] ?? {};
    return [scoreBps, ...zeros(5), round, observedAt, 0, 0];
  },
};

const COMMITTEE: Record<string, View> = {
  "bonds()": () => [0],
  "faults()": ofSetup(({ faults }) => [faults]),
  "quorum()": ofSetup(({ quorum }) => [quorum]),
  "minModels()": () => [MIN_MODELS],
  "minOperators()": () => [1],
  "memberCount()": ofSetup(({ members }) => [members.length]),
  "memberAt(uint8)": ofSetup(({ members }, index) => {
    const { signer, operator, modelHash, weightBps, suspended } = members[Number(index)]!;
    return [signer, operator, modelHash, weightBps, suspended];
  }),
  "digest()": ofSetup(({ committeeDigest }) => [committeeDigest]),
  "onlyWeightsMovedSince(bytes32)": ofSetup(({ committeeDigest }, past) => [past === committeeDigest]),
  "roster(uint256)": ofSetup(({ members }, bits) =>
    members.some(({ index, suspended }) => suspended && (Number(bits) >> index) & 1)
      ? null
      : [...zeros(4), 192, 192, 0],
  ),
};

const GUARDIAN: Record<string, View> = {
  "committee()": () => [AT.committee],
  "policyOf(bytes32)": ofSetup(({ quorum }, marketId) => {
    const emergency = [4, quorum, 1, 16, EMERGENCY_SECONDS];
    return marketId === WATCHED
      ? [AT.pool, AT.pool, AT.asset, 16, 86_400, 86_400, ...emergency, ...zeros(16)]
      : zeros(27);
  }),
  "stateOf(bytes32)": () => [true, ...zeros(9), 16],
  "preview(bytes32)": ({ state }) => [state.ladder.rung, state.ladder.rung, 0],
  "emergencyStateOf(bytes32)": ({ state }) => [state.ladder.nonce, 16],
  "ordersLeft(bytes32,uint8)": () => [16],
  "authorityUntil(bytes32)": ({ time }) => [time + 86_400],
};

const POOL: Record<string, View> = {
  "ADDRESSES_PROVIDER()": () => [AT.pool],
  "getPoolConfigurator()": () => [AT.pool],
  "getPriceOracle()": () => [AT.pool],
  "getReservesList()": () => [32, 1, AT.asset],
  "getAssetPrice(address)": (block) => [
    Math.round(priceOf(AT.ETH, newestRoundAt(block)) * block.state.priced),
  ],
  "getSourceOfAsset(address)": () => [AT.adapter],
};

const CONTRACTS: Record<Hex, Record<string, View>> = {
  [AT.oracle]: ORACLE,
  [AT.committee]: COMMITTEE,
  [AT.guardian]: GUARDIAN,
  [AT.pool]: POOL,
  [ACCEPTED_GAPS]: {
    "gapOf(address,address,address)": ({ state: { accepted, acceptedAt } }) =>
      accepted === 1 ? zeros(3) : [Math.round(100_00 / accepted), 100_00, acceptedAt],
  },
  [AT.adapter]: { "ASSET_TO_USD_AGGREGATOR()": () => [AT.ownFeed] },
  ...Object.fromEntries([AT.BTC, AT.ETH, AT.ownFeed, ...SECOND_FEEDS].map((feed) => [feed, FEED])),
};

/** By address and selector. */
const VIEWS = new Map(
  Object.entries(CONTRACTS).flatMap(([address, views]) =>
    Object.entries(views).map(([signature, view]) => [address + id(signature).slice(2, 10), view]),
  ),
);

/** Both without 0x. */
function answerOf(block: Block, target: Hex, data: string): string | null {
  const view = VIEWS.get(target + data.slice(0, 8));
  return (
    view?.(block, `0x${data.slice(8, 72)}`, target)
      ?.map(word)
      .join("") ?? null
  );
}

const answers = new Cache<string>();

/** Null where the call reverts. */
export function read(block: Block, to: Hex, data: Hex): Hex | null {
  const together = () => aggregate3(data.slice(2), (target, asked) => answerOf(block, target, asked));
  const answer =
    to === AT.multicall ? answers.of(block.hash + data, together) : answerOf(block, to, data.slice(2));
  return answer === null ? null : `0x${answer}`;
}
