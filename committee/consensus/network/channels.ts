import { sleepUnlessAborted } from "../../lib/clock.ts";
import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import { createTokenBucket } from "./transport.ts";
import type { Transport, TransportHandlers } from "./transport.ts";

/** Several exchanges over one transport: the rounds' own, and one for each subject that members speak about beside them. */
export interface Channels {
  /** What is not marked otherwise, byte for byte as it was sent. Starts and closes the transport. */
  readonly home: Transport;
  /** Carries what is marked with a subject, 32 bytes; it starts and ends with its handlers. */
  channel(subject: Hex): Transport;
}

interface ChannelsDeps {
  readonly transport: Transport;
  readonly clock: Clock;
  /** Told of a marked payload that is not delivered. */
  readonly onRefused: (from: number, reason: "oversized" | "foreign") => void;
}

/** A mark that no JSON begins with: "@", the subject, a blank. */
const MARK = /^@(0x[0-9a-f]{64}) /;
const MARK_LENGTH = 68;

/** Thirty-one commitments and one observation are a third of this. */
const LARGEST_MARKED = 16 * 1024;

/**
 * Divides a transport. A payload about a subject that nobody here listens for is dropped: a peer may be ahead, and says it
 * again when it is asked, as the exchange does when it begins. Marked payloads are paced, so that however many there are, a
 * peer's limit is left to the rounds.
 */
export function createChannels({ transport, clock, onRefused }: ChannelsDeps): Channels {
  const listening = new Map<string, TransportHandlers>();
  const paced = createPacedSender(transport, clock);
  const connected = () => transport.connected();
  const start = (home: TransportHandlers) => {
    const everybody = () => [home, ...listening.values()];
    return transport.start({
      onMessage: (from, payload) => {
        const subject = MARK.exec(payload)?.[1];
        if (subject === undefined) home.onMessage(from, payload);
        else if (payload.length > LARGEST_MARKED) onRefused(from, "oversized");
        else if (!listening.has(subject)) onRefused(from, "foreign");
        else listening.get(subject)?.onMessage(from, payload.slice(MARK_LENGTH));
      },
      onConnected: (peer) => {
        for (const handlers of everybody()) handlers.onConnected(peer);
      },
      onDisconnected: (peer) => {
        paced.forget(peer);
        for (const handlers of everybody()) handlers.onDisconnected(peer);
      },
    });
  };
  const close = () => {
    paced.close();
    return transport.close();
  };
  return {
    home: {
      broadcast: transport.broadcast.bind(transport),
      send: transport.send.bind(transport),
      connected,
      start,
      close,
    },
    channel: (subject) => {
      const send = (to: number, payload: string) => {
        paced.send(to, `@${subject} ${payload}`);
      };
      return {
        send,
        connected,
        broadcast: (payload) => {
          for (const peer of connected()) send(peer, payload);
        },
        start: (handlers) => {
          listening.set(subject, handlers);
          return Promise.resolve();
        },
        close: () => {
          listening.delete(subject);
          return Promise.resolve();
        },
      };
    },
  };
}

/**
 * A third of what a session of the mesh allows, so that many proposals at once can never cost the session that the rounds
 * share, whatever their number.
 */
const PER_SECOND = 30;
const BURST = 100;
/** What may wait for one peer; what exceeds it is lost, as on a line that breaks. */
const LONGEST_QUEUE = 2_000;
const WAIT_MS = 50;

interface Line {
  readonly mayPass: () => boolean;
  /** Somebody is at work on it for as long as anything is in it. */
  readonly queue: string[];
}

/** Sends to each peer no faster than it takes, in the order in which it was asked to. */
export function createPacedSender(transport: Pick<Transport, "send">, clock: Clock) {
  const lines = new Map<number, Line>();
  const closing = new AbortController();
  const drain = async (peer: number, { mayPass, queue }: Line): Promise<void> => {
    while (queue.length > 0 && !closing.signal.aborted) {
      if (mayPass()) transport.send(peer, queue.shift() ?? "");
      else await sleepUnlessAborted(clock, WAIT_MS, closing.signal);
    }
  };
  return {
    send(peer: number, payload: string): void {
      const line = lines.get(peer) ?? { mayPass: createTokenBucket(PER_SECOND, BURST, clock), queue: [] };
      lines.set(peer, line);
      if (line.queue.length < LONGEST_QUEUE) line.queue.push(payload);
      if (line.queue.length === 1) void drain(peer, line);
    },
    /** What waits for a peer that is gone is dropped: it is told everything when it comes back. */
    forget(peer: number): void {
      lines.get(peer)?.queue.splice(0);
    },
    close(): void {
      closing.abort();
    },
  };
}
