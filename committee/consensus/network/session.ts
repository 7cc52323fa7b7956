import { on, once } from "node:events";
import type { KeyObject } from "node:crypto";
import type { WebSocket } from "ws";
import type { Clock } from "../../lib/clock.ts";
import { isHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { beginHandshake, NetworkError } from "./handshake.ts";
import type { Frames } from "./handshake.ts";
import { createTokenBucket } from "./transport.ts";

export interface SessionDeps {
  readonly member: number;
  readonly chainId: number;
  readonly oracle: Hex;
  readonly key: KeyObject;
  readonly peerKeys: ReadonlyMap<number, KeyObject>;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Told of every session that is refused or ended by force, with a reason code. */
  readonly onRefused?: (reason: string) => void;
}

export interface MeshSession {
  readonly peer: number;
  send(payload: string): void;
  /** Hands over what arrives until the stream ends; never rejects. */
  run(onPayload: (payload: string) => void): Promise<void>;
  close(reason: string): void;
}

export const MAX_PAYLOAD_BYTES = 64 * 1024;
/** A peer that does not read what it is sent is let go before it fills the memory. */
const MAX_BUFFERED_BYTES = 4 * 1024 * 1024;
const HANDSHAKE_MS = 5_000;
const PING_MS = 5_000;
const PER_SECOND = 100;
const BURST = 300;

type Words = Readonly<Record<string, unknown>>;

/** The peer's next word of the handshake. */
type Listen = () => Promise<Words>;

/** The side that opened the socket. */
export const dialSession = (socket: WebSocket, peer: number, deps: SessionDeps): Promise<MeshSession> =>
  authenticate(socket, deps, async (listen) => {
    const { member, chainId, oracle, signal } = deps;
    if (socket.readyState === socket.CONNECTING) await once(socket, "open", { signal });
    const begun = beginHandshake("dialer", { chainId, oracle, dialer: member, acceptor: peer }, deps.key);
    socket.send(JSON.stringify({ from: member, to: peer, key: begun.publicKey }));
    const { key: theirs, proof } = await listen();
    const identity = deps.peerKeys.get(peer);
    const met = isHex(theirs, 32) ? begun.meet(theirs) : undefined;
    if (identity === undefined || met?.isProvenBy(identity, proof) !== true)
      throw refused(`Member ${peer} does not hold the key that "transport.peers" lists for it.`, peer);
    socket.send(JSON.stringify({ proof: met.proof }));
    return { peer, frames: met.openFrames() };
  });

/** The side that was called. */
export const acceptSession = (socket: WebSocket, deps: SessionDeps): Promise<MeshSession> =>
  authenticate(socket, deps, async (listen) => {
    const { member, chainId, oracle } = deps;
    const { from, to, key: theirs } = await listen();
    const peer = typeof from === "number" ? from : -1;
    const identity = deps.peerKeys.get(peer);
    if (identity === undefined || to !== member || !isHex(theirs, 32))
      throw refused(`${peer < 0 ? "A caller" : `Member ${peer}`} is not on the list of peers.`);
    const begun = beginHandshake("acceptor", { chainId, oracle, dialer: peer, acceptor: member }, deps.key);
    const met = begun.meet(theirs);
    socket.send(JSON.stringify({ key: begun.publicKey, proof: met.proof }));
    if (!met.isProvenBy(identity, (await listen())["proof"]))
      throw refused(`A caller says that it is member ${peer}, but does not hold that member's key.`, peer);
    return { peer, frames: met.openFrames() };
  });

/** `stranger` is the member in whose name another key was shown. */
const refused = (message: string, stranger?: number) =>
  new NetworkError("HANDSHAKE_REFUSED", message, { stranger });

/** Takes the steps of a handshake; a socket on which they fail, or take too long, is closed. */
async function authenticate(
  socket: WebSocket,
  deps: SessionDeps,
  steps: (listen: Listen) => Promise<{ readonly peer: number; readonly frames: Frames }>,
): Promise<MeshSession> {
  socket.on("error", () => {
    socket.terminate();
  });
  const late = setTimeout(() => {
    socket.terminate();
  }, HANDSHAKE_MS);
  // Nobody fills the memory before it is known: what comes faster than it is read waits in the socket.
  const options = { signal: deps.signal, close: ["close"], highWaterMark: BURST };
  const messages = on(socket, "message", options) as AsyncIterableIterator<[Buffer]>;
  const listen = async (): Promise<Words> => {
    const next = await messages.next();
    if (next.done === true) throw refused("The connection ended.");
    try {
      return { ...(JSON.parse(next.value[0].toString("utf8")) as Words) };
    } catch {
      throw refused("A caller does not speak the mesh's handshake.");
    }
  };
  try {
    const { peer, frames } = await steps(listen);
    return createSession(socket, peer, frames, messages, deps);
  } catch (error) {
    socket.terminate();
    throw error;
  } finally {
    clearTimeout(late);
  }
}

function createSession(
  socket: WebSocket,
  peer: number,
  frames: Frames,
  messages: AsyncIterable<[Buffer]>,
  { clock, signal, onRefused }: SessionDeps,
): MeshSession {
  const mayPass = createTokenBucket(PER_SECOND, BURST, clock);
  const end = (reason: string) => {
    onRefused?.(reason);
    socket.terminate();
  };
  return {
    peer,
    send: (payload) => {
      if (socket.readyState !== socket.OPEN) return;
      if (Buffer.byteLength(payload) > MAX_PAYLOAD_BYTES)
        throw new NetworkError("PAYLOAD_TOO_LARGE", `A payload exceeds ${MAX_PAYLOAD_BYTES} bytes.`);
      if (socket.bufferedAmount > MAX_BUFFERED_BYTES) end("slow");
      else socket.send(frames.seal(payload));
    },
    run: async (onPayload) => {
      const pinging = keepAlive(socket, end);
      try {
        for await (const [frame] of messages) {
          // Not where the socket is closed: what a peer said before it left still counts.
          if (signal.aborted) break;
          if (!mayPass()) {
            end("rate");
            break;
          }
          // In a turn of its own: what fails there is the node's fault and not the peer's.
          process.nextTick(onPayload, frames.open(frame));
        }
      } catch (error) {
        if (error instanceof NetworkError) end("frame");
      } finally {
        clearInterval(pinging);
      }
    },
    close: (reason) => {
      socket.close(1000, reason);
      setTimeout(() => {
        socket.terminate();
      }, 100).unref();
    },
  };
}

/** Ends a stream whose other side no longer answers. */
function keepAlive(socket: WebSocket, end: (reason: string) => void): NodeJS.Timeout {
  let hasAnswered = true;
  socket.on("pong", () => {
    hasAnswered = true;
  });
  return setInterval(() => {
    if (!hasAnswered) {
      end("silent");
      return;
    }
    hasAnswered = false;
    socket.ping();
  }, PING_MS).unref();
}
