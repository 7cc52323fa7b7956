import { FILE, text } from "../lib/command-line/values.ts";
import type { ValueKind } from "../lib/command-line/values.ts";

export const NODE = "npx breakwater";

export const CONFIG = {
  config: { value: FILE, required: true, about: "node.json; docs/node-json.md has every key" },
} as const;

export const PARENT = {
  "exit-when-stdin-closes": { about: "end with the parent that holds the standard input" },
} as const;

export const SOCKET: ValueKind<string> = {
  name: "HOST:PORT",
  expected: "a host and a port such as node.example.org:7101",
  parse: (words) => (Number(/^[^\s/]+:(\d{1,5})$/.exec(words)?.[1]) < 2 ** 16 ? words : undefined),
};

/** Their paths hold keys. */
export const URLS: ValueKind<readonly string[]> = {
  name: "URL,URL",
  expected: "http://, https://, ws:// or wss:// URLs with commas between them",
  isSecret: true,
  parse: (words) => {
    const urls = words.split(",").map((url) => url.trim());
    return urls.every((url) => /^(https?|wss?):\/\/\S+$/.test(url)) ? urls : undefined;
  },
};

/** Its path holds a key. */
export const WEBHOOK: ValueKind<string> = {
  ...text("URL", "an http:// or https:// URL", /^https?:\/\/\S+$/),
  isSecret: true,
};

/** A key on a command line would stand in the shell's history and in the list of processes. */
export const KEY_FILE: ValueKind<string> = {
  name: "FILE",
  expected: "the name of a file that holds the key, never the key itself",
  isSecret: true,
  parse: (words) => (/^(0x)?[0-9a-f]{64}$/i.test(words.trim()) ? undefined : words),
};
