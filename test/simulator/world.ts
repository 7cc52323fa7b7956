import { toJson } from "../../committee/lib/json.ts";
import { Chain } from "./chain.ts";
import { VirtualClock } from "./clock.ts";
import { createDice } from "./dice.ts";
import type { Dice } from "./dice.ts";
import { Judge } from "./judge.ts";
import { Liar } from "./liar.ts";
import { Member } from "./member.ts";
import { Network } from "./network.ts";
import { GENESIS, ROUND_SECONDS } from "./state.ts";

/** One committee, and all that it lives in. The seed decides its size and who is faulty. */
export class World {
  readonly clock = new VirtualClock();
  /** How often each thing happened. */
  readonly counts = new Map<string, number>();
  readonly dice: Dice;
  readonly chain: Chain;
  readonly network: Network;
  readonly judge: Judge;
  readonly honest: readonly Member[];
  readonly liars: readonly Liar[];
  readonly #write: ((line: string) => void) | undefined;

  /** @param write takes every event and every line that a node logs */
  constructor(seed: number, write?: (line: string) => void) {
    const dice = (this.dice = createDice(seed));
    const [size, faulty] = dice.chance(0.8) ? [4, dice.pick([0, 1, 1, 1, 1])] : [7, dice.pick([1, 2, 2, 2])];
    const seats = dice.shuffled(Array.from({ length: size }, (_, index) => index));
    this.#write = write;
    this.chain = new Chain(size, this.clock, dice);
    this.network = new Network(this.clock, dice, (error) => {
      this.judge.noteThrown(error);
    });
    this.honest = seats.slice(faulty).map((index) => new Member(index, this));
    this.judge = new Judge(seed, this);
    this.liars = seats.slice(0, faulty).map((index) => new Liar(index, this));
    this.tell("committee", { size, faulty: seats.slice(0, faulty) });
  }

  get round(): bigint {
    return BigInt(Math.floor((GENESIS + this.clock.now() / 1_000) / ROUND_SECONDS));
  }

  count(what: string, details: object = {}): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + 1);
    this.tell(what, details);
  }

  tell(what: string, details: object): void {
    this.#write?.(
      `${this.round} +${this.clock.now() % (ROUND_SECONDS * 1_000)} ms ${what} ${toJson(details)}`,
    );
  }
}
