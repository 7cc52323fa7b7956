// The kinds of values that the options of several commands take.
import { ADDRESS } from "../../committee/lib/command-line/values.ts";
import type { ValueKind } from "../../committee/lib/command-line/values.ts";

export const URL_OF_ENDPOINT: ValueKind<string> = {
  name: "URL",
  expected: "the URL of a JSON-RPC endpoint",
  isSecret: true,
  parse: (words) => (/^(https?|wss?):\/\/\S+$/.test(words) ? words : undefined),
};

export const KEY: ValueKind<string> = {
  name: "URI",
  expected: "keystore://FILE (an encrypted JSON keystore) or file://FILE (a private key in a file)",
  isSecret: true,
  parse: (words) => (/^(keystore|file):\/\/.+$/.test(words) ? words : undefined),
};

/** What an option says of one asset, or of all where it names none. */
export interface Setting<Value> {
  readonly asset: string | undefined;
  readonly value: Value;
}

/** `ASSET=VALUE`. If the name has the asset in brackets, the value may stand alone. */
export function setting<Value>(
  name: string,
  expected: string,
  parse: (words: string) => Value | undefined,
): ValueKind<Setting<Value>> {
  return {
    name,
    expected,
    parse: (words) => {
      const [, asset, rest = ""] = /^(?:(.+)=)?([^=]*)$/s.exec(words) ?? [];
      const value = parse(rest.trim());
      if (value === undefined || (asset === undefined && !name.startsWith("["))) return undefined;
      return { asset: asset?.trim(), value };
    },
  };
}

export const FEED = setting(
  "SERIES=ADDRESS",
  "a series and its feed in USD, such as ETH=0x5f4e...",
  ADDRESS.parse,
);
export const SECOND = setting(
  "ASSET=ADDRESS",
  "an asset and a feed or a DEX pool, such as WETH=0x88e6...",
  ADDRESS.parse,
);
