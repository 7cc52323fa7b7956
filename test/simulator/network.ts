import { decodeMessage } from "../../committee/consensus/network/messages.ts";
import type { Transport, TransportHandlers } from "../../committee/consensus/network/transport.ts";
import type { VirtualClock } from "./clock.ts";
import type { Dice } from "./dice.ts";
import { Cache } from "./keys.ts";

const messages = new Cache<ReturnType<typeof decodeMessage>>();

/** For those who listen to all lines, and so hear each payload many times. */
export const messageIn = (payload: string) => messages.of(payload, () => decodeMessage(payload));

/** A session between two members, one way. What is under way when it ends is lost. */
interface Line {
  /** When the last payload arrives: the next one does not overtake it. */
  busyUntil: number;
}

/** In a storm payloads overtake each other, come twice or never. */
export type Weather = "calm" | "slow" | "storm";

/** Sessions between all members that run and are on the same side of a partition. */
export class Network {
  weather: Weather = "calm";
  /** Told of every payload that a member sends. */
  readonly onSent = new Set<(from: number, payload: string) => void>();
  readonly #joined = new Map<number, TransportHandlers>();
  readonly #lines = new Map<number, Map<number, Line>>();
  #apart: ReadonlySet<number> = new Set();
  readonly #clock: VirtualClock;
  readonly #dice: Dice;
  readonly #onThrown: (error: unknown) => void;

  constructor(clock: VirtualClock, dice: Dice, onThrown: (error: unknown) => void) {
    this.#clock = clock;
    this.#dice = dice;
    this.#onThrown = onThrown;
  }

  areConnected(one: number, other: number): boolean {
    return this.#linesOf(one).has(other);
  }

  /** Cuts these members off from the others; none ends the partition. */
  partition(apart: readonly number[]): void {
    this.#apart = new Set(apart);
    this.#rewire();
  }

  /** Ends every session and opens it anew, as members do when a line has lost something. */
  reconnect(): void {
    this.#rewire(true);
    this.#rewire();
  }

  /** Of one process: once it is closed, it stays so. */
  transport(member: number): Transport {
    let state: "new" | "open" | "closed" = "new";
    const connected = () => (state === "open" ? [...this.#linesOf(member).keys()].sort((a, b) => a - b) : []);
    const say = (peers: readonly number[], payload: string) => {
      if (state !== "open") return;
      for (const listener of this.onSent) listener(member, payload);
      for (const peer of peers) this.#carry(member, peer, payload);
    };
    return {
      connected,
      send: (to, payload) => {
        say([to], payload);
      },
      broadcast: (payload) => {
        say(connected(), payload);
      },
      start: (handlers) => {
        if (state === "closed") return Promise.resolve();
        state = "open";
        this.#joined.set(member, handlers);
        this.#clock.after(this.#dice.between(1, 500), () => {
          this.#rewire();
        });
        return Promise.resolve();
      },
      close: () => {
        const wasOpen = state === "open";
        state = "closed";
        if (wasOpen && this.#joined.delete(member)) this.#rewire();
        return Promise.resolve();
      },
    };
  }

  #linesOf(member: number): Map<number, Line> {
    const lines = this.#lines.get(member) ?? new Map<number, Line>();
    this.#lines.set(member, lines);
    return lines;
  }

  #carry(from: number, to: number, payload: string): void {
    const [line, dice, now] = [this.#linesOf(from).get(to), this.#dice, this.#clock.now()];
    if (line === undefined) return;
    const isStorm = this.weather === "storm";
    for (let copies = isStorm ? dice.pick([0, 1, 1, 1, 2]) : 1; copies > 0; copies--) {
      const at = now + dice.between(2, this.weather === "calm" ? 120 : 4_000);
      line.busyUntil = Math.max(line.busyUntil, at);
      this.#clock.after((isStorm ? at : line.busyUntil) - now, () => {
        if (this.#linesOf(from).get(to) === line) this.#tell(to, "onMessage", from, payload);
      });
    }
  }

  #rewire(cutsAll = false): void {
    const members = [...new Set([...this.#joined.keys(), ...this.#lines.keys()])];
    const news: (readonly [number, "onConnected" | "onDisconnected", number])[] = [];
    for (const one of members) {
      for (const other of members) {
        const areUp = one !== other && this.#joined.has(one) && this.#joined.has(other);
        const isDue = !cutsAll && areUp && this.#apart.has(one) === this.#apart.has(other);
        if (isDue === this.areConnected(one, other)) continue;
        if (isDue) this.#linesOf(one).set(other, { busyUntil: 0 });
        else this.#linesOf(one).delete(other);
        news.push([one, isDue ? "onConnected" : "onDisconnected", other]);
      }
    }
    for (const [member, what, peer] of news) this.#tell(member, what, peer);
  }

  #tell(member: number, what: keyof TransportHandlers, peer: number, payload = ""): void {
    try {
      this.#joined.get(member)?.[what](peer, payload);
    } catch (error) {
      this.#onThrown(error);
    }
  }
}
