/**
 * The one place that redacts. Providers put their keys into endpoint URLs: into the path, the query, `user:password@` or
 * the name of the host. Whoever opens such a URL names it here; whatever is written afterwards goes through `redact`.
 */

const MARK = "***";

/** Parts of endpoint URLs that are never credentials. */
const PLAIN = new Set(
  [
    "api rpc jsonrpc json http https ws wss www node nodes geth erigon nethermind besu reth proxy gateway internal",
    "public free archive full eth ethereum mainnet testnet sepolia holesky hoodi base op optimism opt arb arbitrum one",
    "nova polygon matic bor pos avalanche avax ava gnosis bsc bnb linea scroll zksync chain chains network evm ext bc c",
    "g go lb ogrpc site localhost local test",
    "alertmanager alerts discord enqueue events hooks pagerduty sendmessage services slack telegram true webhooks",
  ].flatMap((line) => line.split(" ")),
);

/** Ends of names behind which nobody sells anything: what stands before them may be a key. */
const PRIVATE_ENDS = new Set(["localhost", "local", "internal", "test", "example", "invalid"]);

/** Longer ones stand for themselves wherever they appear; shorter ones only as a word of their own. */
const UNMISTAKABLE = 12;
const SHORTEST = 3;

/** What is hidden, and what is written in its place. */
const hidden = new Map<string, string>();
let pattern: RegExp | null = null;

/** Hides the keys of an endpoint's URL in everything that `redact` sees from now on; true where it holds any. */
export function hideKeysOf(url: string): boolean {
  if (!URL.canParse(url)) return false;
  const { host, hostname, username, password, pathname, search } = new URL(url);
  const publicHost = hostOf(url);
  const typedName = /^\w+:\/\/(?:[^/?#]*@)?([^/?#:]*)/.exec(url)?.[1] ?? hostname;
  const names = publicHost === host ? [] : [hostname, typedName];
  // A value without a name (`?KEY`) is the key itself.
  const query = search
    .slice(1)
    .split("&")
    .map((pair) => pair.slice(pair.indexOf("=") + 1));
  const labels = names.flatMap((name) => name.split(".").slice(0, -1));
  const keys = [username, password, ...pathname.split("/"), ...query, ...labels].filter(
    (key) => !isPlain(key),
  );
  if (keys.length === 0) return false;
  for (const name of names) hide(name, hostOf(`http://${name}`));
  for (const key of keys) for (const form of formsOf(key)) hide(form);
  if (password !== "") hide(Buffer.from(`${decoded(username)}:${decoded(password)}`).toString("base64"));
  // A path and a query are hidden whole, too: their parts may be too short to be known elsewhere.
  if (!pathname.split("/").every(isPlain)) hide(`${host}${pathname}`, `${publicHost}/${MARK}`);
  if (!query.every(isPlain)) hide(search, `?${MARK}`);
  pattern = patternOf([...hidden.keys()]);
  return true;
}

/** The text without the keys of any endpoint that was named. */
export function redact(text: string): string {
  return pattern === null ? text : text.replace(pattern, (found) => hidden.get(found) ?? MARK);
}

/** An endpoint's host and port as anybody may read them: a part of the name that may be a key is hidden. */
export function hostOf(url: string): string {
  if (!URL.canParse(url)) return "an endpoint";
  const { host, hostname } = new URL(url);
  if (/^[\d.]+$|^\[/.test(hostname)) return host;
  const labels = host.split(".");
  const owner = PRIVATE_ENDS.has(hostname.split(".").at(-1) ?? "") ? 1 : 2;
  return labels.map((label, i) => (i >= labels.length - owner || isPlain(label) ? label : MARK)).join(".");
}

function hide(text: string, instead = MARK): void {
  if (text.length >= SHORTEST && text !== MARK) hidden.set(text, instead);
}

/** Whether a part of a URL only says where: words of the list, versions, numbers of chains. */
function isPlain(part: string): boolean {
  const isWord = (piece: string) => PLAIN.has(piece.replace(/\d{0,2}$/, "")) || /^v?\d{0,6}$/.test(piece);
  return part === MARK || part.toLowerCase().split(/[-_.]/).every(isWord);
}

/** A key as it was typed, as it is meant, and as others write it into a URL. */
function formsOf(key: string): readonly string[] {
  const encoded = [key, encodeURIComponent(key), encodeURIComponent(decoded(key))];
  const small = encoded.map((form) => form.replace(/%[\dA-F]{2}/g, (escape) => escape.toLowerCase()));
  return [decoded(key), JSON.stringify(decoded(key)).slice(1, -1), ...encoded, ...small];
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function patternOf(texts: readonly string[]): RegExp {
  const forms = texts
    .toSorted((a, b) => b.length - a.length)
    .map((text) => {
      const escaped = text.replace(/[\\^$.*+?()[\]{}|/-]/g, "\\$&");
      // The name of a field in JSON is ours, though a user may have the same.
      return text.length >= UNMISTAKABLE ? escaped : `(?:(?<!\\w)|(?<=%[\\dA-Fa-f]{2}))${escaped}(?!\\w|":)`;
    });
  return new RegExp(forms.join("|"), "g");
}

const guarded = new WeakSet<NodeJS.WritableStream>();

/**
 * Lets nothing leave this process unredacted: not what a library says on the console, nor the stack of an error that
 * nobody caught. What the node itself writes is redacted before.
 */
export function guardOutput(ofCommand: readonly NodeJS.WritableStream[] = []): void {
  if (!guarded.has(process.stdout)) process.on("uncaughtExceptionMonitor", redactError);

  for (const stream of [process.stdout, process.stderr, ...ofCommand]) {
    if (guarded.has(stream)) continue;

    guarded.add(stream);
    const write = stream.write.bind(stream) as (chunk: unknown, ...rest: readonly unknown[]) => boolean;
    stream.write = (chunk: unknown, ...rest: readonly unknown[]) =>
      write(typeof chunk === "string" ? redact(chunk) : chunk, ...rest);
  }
}

/** Redacts an error in place, with everything that it carries: Node prints it so. */
function redactError(error: unknown): void {
  const seen = new Set<unknown>();
  const clean = (value: unknown): void => {
    if (typeof value !== "object" || value === null || seen.has(value)) return;
    seen.add(value);
    for (const [name, { value: held, writable }] of Object.entries(Object.getOwnPropertyDescriptors(value))) {
      const text: unknown = held;
      if (typeof text !== "string") clean(text);
      else if (writable === true) (value as Record<string, unknown>)[name] = redact(text);
    }
  };
  clean(error);
}
