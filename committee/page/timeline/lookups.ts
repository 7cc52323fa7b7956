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
  readonly #known = new Map<string, { readonly answer: Promise<unknown>; readonly version: unknown }>();
  readonly #currency: string;

  constructor(currency: string) {
    this.#currency = currency;
  }

  read<Answer>(view: View<Answer>, at: PinnedReader): Promise<Answer | null> {
    return this.keep(view.target + view.data, () => readOptionalView(view, at));
  }

  async name(pool: Hex | null, asset: Hex, at: PinnedReader): Promise<NamedAsset> {
    if (asset === pool) return { asset, name: WHOLE_POOL };
    if (asset === NATIVE) return { asset, name: this.#currency };

    return { asset, name: (await this.keep(asset, () => readSymbol(asset, at))) ?? asset };
  }

  /** An answer that does change is asked for again under another `version`. */
  keep<Answer>(key: string, ask: () => Promise<Answer>, version?: unknown): Promise<Answer> {
    const known = this.#known.get(key);
    if (known !== undefined && known.version === version) return known.answer as Promise<Answer>;

    const answer = ask();
    this.#known.set(key, { answer, version });
    answer.catch(() => this.#known.delete(key));
    return answer;
  }
}
