import { EventFragment } from "ethers";
import type { Interface } from "ethers";
import type { LogQuery, RawLog } from "../../chain/logs.ts";
import {
  cancellationAbi,
  capsAbi,
  capsPolicyAbi,
  deleveragerAbi,
  deleveragerPolicyAbi,
  gateAbi,
  governorAbi,
  guardianAbi,
  guardianPolicyAbi,
  holdsAbi,
  rebalancerAbi,
  stewardAbi,
  stewardPolicyAbi,
} from "../../lib/abi.ts";
import { findEvent } from "../../lib/find-event.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { EventArguments, ReadChanges } from "../../pool/controls.ts";
import type { LossEvent } from "../../pool/losses.ts";
import { PROTOCOLS, PROTOCOL_NAMES } from "../../pool/protocols.ts";
import type { ProtocolName } from "../../pool/protocols.ts";
import { listPoolSources } from "./sources.ts";
import type { Sources } from "./sources.ts";

export interface ChainLog extends RawLog {
  readonly address: string;
  /** Only newer clients give it. */
  readonly blockTimestamp?: string;
}

interface KnownEvent {
  readonly fragment: EventFragment;
  readonly topic: string;
  readonly readChanges: ReadChanges | undefined;
}

export interface DecodedEvent extends Pick<KnownEvent, "readChanges"> {
  readonly log: ChainLog;
  readonly address: Hex;
  readonly source: Sources[Hex];
  readonly name: string;
  readonly args: EventArguments;
}

/** These only repeat a change that the pool's own events tell. */
const ECHOES: ReadonlySet<string> = new Set(["OutsideValueAdopted", "OutsideCapSeen", "SwitchesHeld"]);

const toKnown = (fragment: EventFragment, readChanges?: ReadChanges): KnownEvent => ({
  fragment,
  topic: fragment.topicHash,
  readChanges,
});

const listEvents = (...abis: readonly Interface[]): KnownEvent[] =>
  abis
    .flatMap(({ fragments }) => fragments)
    .flatMap((one) => (EventFragment.isFragment(one) && !ECHOES.has(one.name) ? toKnown(one) : []));

/** By role or protocol. */
const EVENTS: Readonly<Record<string, readonly KnownEvent[]>> = {
  steward: listEvents(stewardAbi, stewardPolicyAbi),
  guardian: listEvents(guardianAbi, guardianPolicyAbi),
  holds: listEvents(holdsAbi),
  caps: listEvents(capsAbi, capsPolicyAbi),
  deleverager: listEvents(deleveragerAbi, deleveragerPolicyAbi),
  canceller: listEvents(cancellationAbi),
  gate: listEvents(gateAbi),
  rebalancer: listEvents(rebalancerAbi),
  governor: listEvents(governorAbi).filter(({ fragment }) => fragment.name === "ProposalExecuted"),
  ...Object.fromEntries(
    PROTOCOL_NAMES.map((protocol) => [
      protocol,
      Object.entries(PROTOCOLS[protocol].controls?.events ?? {}).map(([signature, read]) =>
        toKnown(EventFragment.from(signature), read),
      ),
    ]),
  ),
};

const listKnown = (source: Sources[Hex]): readonly KnownEvent[] =>
  EVENTS[source.role === "pool" ? source.protocol : source.role] ?? [];

const LOSS_EVENTS = new Map(
  PROTOCOL_NAMES.map((protocol) => [
    protocol,
    PROTOCOLS[protocol].losses?.events.map((signature) => toKnown(EventFragment.from(signature))) ?? [],
  ]),
);

/** One filter for all contracts. */
export function toQuery(sources: Sources, withLosses = true): LogQuery {
  const pools = withLosses ? listPoolSources(sources) : [];
  const address = [...Object.keys(sources), ...pools.flatMap(({ lossEmitters = [] }) => lossEmitters)];
  const known = [
    ...Object.values(sources).flatMap(listKnown),
    ...pools.flatMap(({ protocol }) => LOSS_EVENTS.get(protocol) ?? []),
  ];

  return { address: [...new Set(address)], topics: [[...new Set(known.map(({ topic }) => topic))]] };
}

export function decodeEvent(log: ChainLog, sources: Sources): DecodedEvent | null {
  const source = sources[lowerHex(log.address)];
  const event = source && decode(log, listKnown(source));

  return source && event ? { ...event, log, source } : null;
}

export const decodeLossEvent = (log: ChainLog, protocol: ProtocolName): LossEvent | null =>
  decode(log, LOSS_EVENTS.get(protocol) ?? []);

function decode(log: ChainLog, events: readonly KnownEvent[]): Omit<DecodedEvent, "log" | "source"> | null {
  const event = findEvent(log, events);
  if (event === null) return null;

  return {
    address: lowerHex(log.address),
    name: event.fragment.name,
    args: event.args,
    readChanges: event.readChanges,
  };
}
