import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView } from "../../chain/views.ts";
import type { View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { NATIVE } from "../../lib/token.ts";
import { readSymbol } from "../../pool/symbols.ts";
import type { NamedAsset } from "./types.ts";
import { WHOLE_POOL } from "./words.ts";

/** Answers that do not change, such as a token's symbol. Each is asked for once, and again only after a failure. */
export class Lookups {
  readonly #known = new Map<string, Promise<unknown>>();
  readonly #currency: string;

  constructor(currency: string) {
    this.#currency = currency;
  }

  read<Answer>(view: View<Answer>, at: PinnedReader): Promise<Answer | null> {
    return this.#keep(view.target + view.data, () => readOptionalView(view, at));
  }

  async name(pool: Hex | null, asset: Hex, at: PinnedReader): Promise<NamedAsset> {
    if (asset === pool) return { asset, name: WHOLE_POOL };
    if (asset === NATIVE) return { asset, name: this.#currency };

    return { asset, name: (await this.#keep(asset, () => readSymbol(asset, at))) ?? asset };
  }

  #keep<Answer>(key: string, ask: () => Promise<Answer>): Promise<Answer> {
    const answer = (this.#known.get(key) as Promise<Answer> | undefined) ?? ask();

    this.#known.set(key, answer);
    answer.catch(() => this.#known.delete(key));
    return answer;
  }
}
