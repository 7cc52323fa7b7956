import type { Hex } from "../../lib/hex.ts";
import { decodeArguments, listOf } from "./arguments.ts";
import type { AbiValue, Fields } from "./arguments.ts";

/**
 * LayerZero's configuration calls, as rows for interfaces.ts. A bridged token is minted or released for every message that it
 * accepts, so a call that chooses the sender or the verifiers of messages hands over control. The other calls can only stop
 * transfers, or change their cost and pace. The signatures are those of OApp and EndpointV2 (version 2), and of LzApp (version 1).
 */
export const LAYER_ZERO = {
  control: `
    setPeer(uint32 eid, bytes32 peer) | makes {target} accept messages from {eid} by {peer}
    setTrustedRemote(uint16 eid, bytes trustedPath) | makes {target} accept messages from {eid} by {trustedPath}
    setTrustedRemoteAddress(uint16 eid, bytes peer) | makes {target} accept messages from {eid} by {peer}
    setDelegate(address to) | , as its delegate, who on LayerZero chooses the verifiers of its messages
    setConfig(address on, address library, (uint32,uint32,bytes)[] messageConfigs) | configures the messages of {on} in the library {library}: {messageConfigs}
    setConfig(uint16, uint16 eid, uint256 n, bytes rawConfig) | sets the setting {n} for messages between {target} and {eid} to {rawConfig}, which may decide who verifies them, and so who can mint a bridged token
    setReceiveLibrary(address on, uint32 eid, address library, uint256 n) | lets the library {library} verify the messages that {on} gets from {eid}, which decides who can mint a bridged token, and keeps the old library valid for {n} blocks
    setReceiveLibraryTimeout(address on, uint32 eid, address library, uint256 n) | lets the library {library} also verify the messages that {on} gets from {eid} until block {n}, which decides who can mint a bridged token
    setReceiveVersion(uint16 n) | lets version {n} of LayerZero's library verify the messages that {target} gets, which decides who can mint a bridged token`,
  caution: `
    setSendLibrary(address on, uint32 eid, address library) | makes {on} send its messages to {eid} through the library {library}
    setSendVersion(uint16 n) | makes {target} send its messages through version {n} of LayerZero's library
    setEnforcedOptions((uint32,uint16,bytes)[] enforcedOptions) | sets what the messages of {target} must pay for: {enforcedOptions}
    setMinDstGas(uint16 eid, uint16 kind, uint256 n) | makes messages of type {kind} from {target} to {eid} pay for at least {n} gas
    setPayloadSizeLimit(uint16 eid, uint256 n) | sets the size limit of messages from {target} to {eid} to {n} bytes
    setUseCustomAdapterParams(bool allowed) | {allowed?lets:no longer lets} senders choose the gas for the messages of {target}
    setRateLimits((uint32,uint256,uint256)[] rateLimits) | limits what {target} bridges: {rateLimits}
    setRateLimits((uint32,uint192,uint64)[] rateLimits) | limits what {target} bridges: {rateLimits}
    setOutboundRateLimits((uint32,uint256,uint256)[] rateLimits) | limits what {target} sends to other chains: {rateLimits}
    setInboundRateLimits((uint32,uint256,uint256)[] rateLimits) | limits what {target} takes from other chains: {rateLimits}
    setMsgInspector(address who) | lets {who} reject the messages that {target} sends
    setPreCrime(address who) | lets {who} tell verifiers which messages of {target} to hold back
    setPrecrime(address who) | lets {who} tell relayers which messages of {target} to hold back
    forceResumeReceive(uint16 eid, bytes) | drops the message from {eid} that blocks {target}, with any tokens in it`,
} as const;

/** LayerZero numbers the chains itself. Version 2 adds 30,000 to the numbers of version 1. */
const CHAINS: Readonly<Record<string, string>> = {
  101: "Ethereum",
  102: "BNB Chain",
  106: "Avalanche",
  109: "Polygon",
  110: "Arbitrum",
  111: "Optimism",
  183: "Linea",
  184: "Base",
  214: "Scroll",
};

function describeChain(eid: AbiValue): string {
  const id = eid as bigint;

  return CHAINS[String(id > 30_000n ? id - 30_000n : id)] ?? `LayerZero's chain ${id}`;
}

const isNobody = (peer: AbiValue | undefined): boolean => typeof peer === "string" && /^0x0*$/.test(peer);

/** A peer has 32 bytes, because some chains have such addresses. */
function describePeer(peer: AbiValue): string {
  if (isNobody(peer)) return "nobody, which stops transfers from there";

  const address = (peer as Hex).replace(/^0x0{24}(?=.{40}$)/, "0x");
  return `the account ${address} there, which can then mint or release any token that it bridges`;
}

/** Version 1 takes the remote address with the local one behind it. */
const describePath = (path: AbiValue): string =>
  describePeer((path as Hex).length > 42 ? (path as Hex).slice(0, -40) : path);

const EXECUTOR_TYPE = 1n;
const VERIFIERS_TYPE = 2n;
const EXECUTOR_CONFIG = ["(uint32,address)"];
const VERIFIERS_CONFIG = ["(uint64,uint8,uint8,uint8,address[],address[])"];

type MessageConfig = readonly [eid: bigint, type: bigint, config: Hex];
type Executor = readonly [mostBytes: bigint, executor: Hex];
type Verifiers = readonly [bigint, bigint, bigint, bigint, readonly Hex[], readonly Hex[]];

const readExecutor = ([, type, config]: MessageConfig): Executor | undefined =>
  type === EXECUTOR_TYPE
    ? (decodeArguments(EXECUTOR_CONFIG, config)?.[0] as Executor | undefined)
    : undefined;

const readVerifiers = ([, type, config]: MessageConfig): Verifiers | undefined =>
  type === VERIFIERS_TYPE
    ? (decodeArguments(VERIFIERS_CONFIG, config)?.[0] as Verifiers | undefined)
    : undefined;

/** In a configuration, 0 stands for LayerZero's default, and the largest number for none. */
const NO_VERIFIERS = 255n;
const NO_CONFIRMATIONS = 2n ** 64n - 1n;

function describeGroup(count: bigint, kind: string, listed: string): string {
  if (count === 0n) return `LayerZero's default ${kind} verifiers`;

  return count === NO_VERIFIERS ? `no ${kind} verifier` : listed;
}

function describeVerifiers(verifiers: Verifiers): string {
  const [confirmations, requiredCount, optionalCount, threshold, required, optional] = verifiers;

  const all = describeGroup(requiredCount, "required", `all of the verifiers [${required.join(", ")}]`);
  const some = describeGroup(
    optionalCount,
    "optional",
    `${threshold} of the verifiers [${optional.join(", ")}]`,
  );
  const blocks = confirmations === NO_CONFIRMATIONS ? 0n : confirmations;
  const wait = confirmations === 0n ? "the default number of" : blocks.toLocaleString("en-US");

  return `a message needs ${all} and ${some} after ${wait} confirmations, and together they can mint a bridged token`;
}

function describeConfig(config: MessageConfig): string {
  const verifiers = readVerifiers(config);
  if (verifiers !== undefined) return describeVerifiers(verifiers);

  const executor = readExecutor(config);
  if (executor === undefined)
    return `a setting of type ${config[1]} that could not be read may decide who can mint a bridged token`;

  const [mostBytes, address] = executor;
  const who = isNobody(address) ? "LayerZero's default executor" : address;
  const size = mostBytes === 0n ? "the default size" : `${mostBytes.toLocaleString("en-US")} bytes`;
  return `${who} delivers messages of up to ${size}`;
}

/** Options of type 3 that ask the executor for nothing but gas on the other chain. */
const GAS_OPTION = /^0x000301001101([0-9a-f]{32})$/;

function describeOptions([, type, options]: readonly [eid: bigint, type: bigint, options: Hex]): string {
  const gas = GAS_OPTION.exec(options)?.[1];
  const what =
    gas === undefined ? `the unread options ${options}` : `${BigInt(`0x${gas}`).toLocaleString("en-US")} gas`;

  return `${what} in a message of type ${type}`;
}

const describeRateLimit = ([, limit, seconds]: readonly [
  eid: bigint,
  limit: bigint,
  seconds: bigint,
]): string => `${limit.toLocaleString("en-US")} units in ${seconds.toLocaleString("en-US")} seconds`;

/** Describes a list whose entries each begin with their chain. */
const byChain =
  (describe: (entry: never) => string) =>
  (entries: AbiValue): string =>
    listOf(entries)
      .map((entry) => `for ${describeChain(listOf(entry)[0] ?? 0n)}, ${describe(entry as never)}`)
      .join("; ") || "no change";

/** How the arguments of the rows above are shown, by their names. */
export const LAYER_ZERO_SHOWN: Readonly<Record<string, (value: AbiValue) => string>> = {
  eid: describeChain,
  peer: describePeer,
  trustedPath: describePath,
  library: (address) => (isNobody(address) ? "that LayerZero chooses" : (address as Hex)),
  rawConfig: (bytes) => bytes as Hex,
  messageConfigs: byChain(describeConfig),
  enforcedOptions: byChain(describeOptions),
  rateLimits: byChain(describeRateLimit),
};

/** Whether the arguments show that a call of the rows `control` lets nobody mint: it removes a peer, or sets only executors. */
export function letsNobodyMint({ peer, trustedPath, messageConfigs }: Fields): boolean {
  if (messageConfigs === undefined) return isNobody(peer ?? trustedPath);

  return (messageConfigs as readonly MessageConfig[]).every((config) => readExecutor(config) !== undefined);
}
