import { MULTICALL } from "../chain/multicall.ts";
import type { Rpc } from "../chain/rpc.ts";
import { guardianAbi } from "../lib/abi.ts";
import { MULTICALL_CODE } from "../lib/bytecode.ts";
import { BreakwaterError, messageOf } from "../lib/errors.ts";
import { isHex, lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { MARKET_KIND, marketIdOf } from "../chain/roster.ts";
import { refuse } from "../page/report.ts";
import { checkReadings, evidenceIn, reasonIn, surveyOf, tripOf } from "../jobs/tripwires/evidence.ts";
import type { Evidence } from "../jobs/tripwires/evidence.ts";
import { describeReading, ownEvidenceIn } from "../jobs/tripwires/own-rules/evidence.ts";
import type { OwnEvidence } from "../jobs/tripwires/own-rules/evidence.ts";
import { tripsOn } from "../jobs/tripwires/own-rules/rule.ts";
import { findDifference } from "../jobs/tripwires/own-rules/source.ts";
import { THRESHOLDS } from "../jobs/tripwires/rules.ts";
import { sentenceOf } from "../jobs/tripwires/words.ts";
import type { WatchDeps } from "../jobs/tripwires/watcher.ts";
import { readOrder, reasonHashOf, RUNGS } from "../consensus/orders/order.ts";
import { withChain } from "./evidence.ts";

interface Source {
  readonly rpc: Rpc;
  readonly chainId: number;
  readonly signal: AbortSignal;
  /** By chain id, the URLs of the other chains that a rule may read. */
  readonly others?: ReadonlyMap<number, readonly string[]>;
}

/** One thing that was checked; `isFine` is null where it could not be. */
export interface OrderStep {
  readonly step: "order" | "reason" | "readings" | "rule" | "depth" | "carried" | "terms";
  readonly market: Hex;
  readonly name: null;
  readonly isFine: boolean | null;
  readonly text: string;
}

interface Found {
  readonly marketId: Hex;
  readonly reasonHash: Hex;
  /** Empty where a transaction holds none. */
  readonly reason: string;
  readonly text: string;
}

interface Receipt {
  readonly logs: readonly { readonly address: Hex; readonly topics: string[]; readonly data: string }[];
}

/** The order that a transaction carried out; null where it carried out none. */
export async function orderIn(txHash: Hex, { rpc, signal }: Source): Promise<Found | null> {
  const receipt = (await rpc.send("eth_getTransactionReceipt", [txHash], signal, null)) as Receipt | null;
  const log = receipt?.logs.find(
    ({ topics }) => topics[0] === guardianAbi.getEvent("EmergencyRaised")?.topicHash,
  );
  if (log === undefined) return null;
  const event = guardianAbi.decodeEventLog("EmergencyRaised", log.data, log.topics);
  const { marketId, to, memberBitmap, reasonHash } = event as unknown as Record<
    "marketId" | "reasonHash",
    Hex
  > &
    Record<"to" | "memberBitmap", bigint>;
  const members = Array.from({ length: 31 }, (_, i) => i).filter(
    (i) => (memberBitmap >> BigInt(i)) % 2n === 1n,
  );
  const { input } = (await rpc.send("eth_getTransactionByHash", [txHash], signal, null)) as { input: Hex };
  const text = `The guardian ${log.address} raised the market ${marketId} to ${RUNGS[Number(to)] ?? ""} on the order of members ${members.join(", ")}.`;
  return { marketId, reasonHash, reason: reasonIn(input), text };
}

function orderInFile(file: string, { chainId }: Source): Found {
  const { domain, order, reason } = readOrder(file);
  if (domain.chainId !== chainId)
    refuse(
      `${file} is for chain ${domain.chainId}, and the endpoint serves chain ${chainId}: correct --rpc.`,
    );
  const text = `${file} holds an order to raise the market ${order.marketId} to ${order.rung}. Its signature is not checked here: send-pause --dry-run does that.`;
  return { ...order, reason, text };
}

/** Reads the blocks that a tripwire's order cites, and applies its rule again. `order` is a transaction's hash or a file. */
export async function verifyOrder(order: string, source: Source): Promise<readonly OrderStep[]> {
  const found = isHex(order, 32) ? await orderIn(lowerHex(order), source) : orderInFile(order, source);
  if (found === null)
    return refuse(`The chain has no transaction ${order} that carried out an emergency order.`);
  const stepOf = (step: OrderStep["step"], isFine: boolean | null, text: string): OrderStep => ({
    step,
    market: found.marketId,
    name: null,
    isFine,
    text,
  });

  const own = ownEvidenceIn(found.reason);
  if (own !== null) {
    const { terms, reading } = own;
    const fault = faultOfReason(found, own, source.chainId);
    const difference = await readOwnAgain(own, source);
    const trips = tripsOn(terms, reading.value);

    return [
      stepOf("order", true, found.text),
      stepOf(
        "reason",
        fault === null,
        fault ?? `The order binds the evidence of "${terms.name}" on this market's asset.`,
      ),
      stepOf("readings", difference === null, difference ?? `Block ${reading.block} holds the cited value.`),
      stepOf("rule", trips, trips ? describeReading(terms, reading) : "The rule does not trip on it."),
      stepOf("terms", null, "The order states the rule itself: compare it with ownRules in deployment.json."),
    ];
  }

  const evidence = evidenceIn(found.reason);
  if (evidence === null)
    return refuse(`${found.text} It has no tripwire's evidence, so nothing can be computed again.`);
  const { pool, asset, carriedTo } = evidence;
  const fault = faultOfReason(found, { pool, asset: carriedTo ?? asset }, source.chainId);
  const { name, differences } = await readAgain(evidence, source);
  const blocks = evidence.readings.map(({ block }) => block).join(", ");
  const trip = tripOf(evidence);
  const verdict =
    trip === null ? "The rule does not trip on them." : sentenceOf(evidence.tripwire, name, trip);
  const depth = stepOf("depth", null, "Each signer measured by itself that the cited DEX pools were deep.");
  const carried = `Each signer measured by itself that the gap of ${name} carries over to this market's asset.`;
  const subject = carriedTo === undefined ? "this market's asset" : name;
  return [
    stepOf("order", true, found.text),
    stepOf(
      "reason",
      fault === null,
      fault ?? `The order binds the evidence of ${evidence.tripwire} on ${subject}.`,
    ),
    stepOf(
      "readings",
      differences.length === 0,
      differences.join(" ") || `Blocks ${blocks} hold the cited figures.`,
    ),
    stepOf("rule", trip !== null, `${verdict}${ownThresholds(evidence)}`),
    ...(evidence.sources.exchanges.length > 0 ? [depth] : []),
    ...(carriedTo === undefined ? [] : [stepOf("carried", null, carried)]),
  ];
}

function faultOfReason(
  { marketId, reason, reasonHash }: Found,
  { pool, asset }: Pick<Evidence, "pool" | "asset">,
  chainId: number,
): string | null {
  if (reasonHashOf(reason) !== reasonHash)
    return "The evidence is not the text whose hash the members signed.";
  const ids = Object.values(MARKET_KIND).map((kind) =>
    marketIdOf(chainId, kind, pool, `0x${asset.slice(2).padStart(64, "0")}`),
  );
  return ids.includes(marketId)
    ? null
    : `The evidence is about ${asset} in ${pool}, and the order about another market.`;
}

function ownThresholds({ thresholds }: Evidence): string {
  const own = Object.entries(thresholds).filter(
    ([name, value]) => THRESHOLDS[name as keyof typeof THRESHOLDS] !== value,
  );
  return own.length === 0
    ? ""
    : ` Its thresholds are not the defaults: ${own.map((one) => one.join(" ")).join(", ")}.`;
}

async function readAgain(evidence: Evidence, source: Source) {
  try {
    const deps = await withMulticall(source);
    const name = (await surveyOf(evidence, deps)).assets.find(({ asset }) => asset === evidence.asset)?.name;
    return { name: name ?? evidence.asset, differences: await checkReadings(evidence, deps) };
  } catch (error) {
    return refuseUnread(error);
  }
}

function readOwnAgain({ terms, reading }: OwnEvidence, source: Source): Promise<string | null> {
  const { chainId = source.chainId } = terms;
  const read = (from: Source) => findDifference(terms, reading, from).catch(refuseUnread);
  if (chainId === source.chainId) return read(source);

  const urls = source.others?.get(chainId);
  return urls === undefined
    ? refuse(
        `The order cites a block of chain ${chainId}: add an endpoint of that chain to --rpc, after the pool's.`,
      )
    : withChain(urls, read);
}

function refuseUnread(error: unknown): never {
  if (!(error instanceof BreakwaterError)) throw error;

  return refuse(
    `The cited blocks cannot be read (${messageOf(error)}): name an endpoint that keeps old states.`,
  );
}

/** A chain without Multicall3 is lent one for each call. */
async function withMulticall({ rpc, signal }: Source): Promise<WatchDeps> {
  if ((await rpc.send("eth_getCode", [MULTICALL, "latest"], signal)) !== "0x")
    return { rpc, multicall: MULTICALL, signal };
  const override = { [MULTICALL]: { code: MULTICALL_CODE } };
  const send: Rpc["send"] = (method, params, ...rest) =>
    rpc.send(method, method === "eth_call" ? [...params.slice(0, 2), override] : params, ...rest);
  const call: Rpc["call"] = async (to, data, blockHash) =>
    (await send("eth_call", [{ to, data }, { blockHash }], signal)) as Hex;
  return {
    rpc: { send, call, head: rpc.head.bind(rpc), block: rpc.block.bind(rpc) },
    multicall: MULTICALL,
    signal,
  };
}
