import { parseArgs } from "node:util";
import type { ValueKind } from "./values.ts";

interface Option {
  readonly about: string;
  /** Absent for a switch. */
  readonly value?: ValueKind<unknown>;
  /** As a person would type it. */
  readonly default?: string;
  readonly required?: true;
  /** It may be given any number of times, and comes to a list. */
  readonly repeats?: true;
}

type Options = Readonly<Record<string, Option>>;

/** What the options of a command come to: a switch is true or false, a value is what its kind reads. */
type Values<O extends Options> = {
  readonly [Name in keyof O]: O[Name] extends { readonly value: ValueKind<infer Value> }
    ? O[Name] extends { readonly repeats: true }
      ? readonly Value[]
      : O[Name] extends { readonly default: string } | { readonly required: true }
        ? Value
        : Value | undefined
    : boolean;
};

/** A command as its help describes it; `Input` is what its options come to. */
export interface Command<Input> {
  /** How it is called, such as `npm run explain --`. */
  readonly call: string;
  readonly about: string;
  readonly options: Options;
  /** What stands on the line without an option, such as [FILE...]; absent where nothing may. */
  readonly words?: string;
  /** Options that are not listed are words too: another program reads them. */
  readonly passesOn?: true;
  /** The arguments of a call that works. */
  readonly example: string;
  /** Throws UsageError where options do not go together. */
  readonly read: (values: Values<Options>, words: readonly string[]) => Input;
}

/** Words on a command line that the command cannot take, in one sentence. */
export class UsageError extends Error {
  override readonly name = "UsageError";
  readonly code = "USAGE";
}

/** Types what `read` is given by the options beside it. */
export function defineCommand<const O extends Options, Input>(
  command: Omit<Command<Input>, "options" | "read"> & {
    readonly options: O;
    readonly read: (values: Values<O>, words: readonly string[]) => Input;
  },
): Command<Input> {
  return { ...command, read: (values, words) => command.read(values as Values<O>, words) };
}

/** As a shell reports a program that SIGPIPE has ended. */
const EXIT_CUT_OFF = 141;

/** Ends the process when whoever read its output has read enough, as `head` does. Only a finished command can have succeeded. */
export function endWithReader(): void {
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EPIPE") throw error;
    process.exit(process.exitCode ?? EXIT_CUT_OFF);
  });
}

/** Runs the process's command line, and exits once its output is written. Open sockets and a chain's threads would linger. */
export async function runAsProcess(run: (args: readonly string[]) => Promise<number>): Promise<never> {
  endWithReader();

  // Set at once, because it also holds if the reader leaves while the output is written.
  process.exitCode = await run(process.argv.slice(2));

  for (const stream of [process.stdout, process.stderr])
    if (stream.writableLength > 0) await new Promise((done) => stream.write("", done));
  process.exit();
}

/** Reads a command's arguments; throws UsageError with one sentence that points to the help. */
export function readArguments<Input>(command: Command<Input>, args: readonly string[]): Input {
  try {
    const { given, words } = split(command, args);
    const values = Object.entries(command.options).map(([name, option]) => {
      const [all, kind] = [given.get(name) ?? [], option.value];
      if (option.repeats && kind !== undefined) return [name, all.map((one) => valueOf(name, kind, one))];
      const typed = all.at(-1) ?? option.default;
      if (typed === undefined && option.required) throw new UsageError(`--${name} is missing`);
      if (option.value === undefined) return [name, typed !== undefined];
      return [name, typed === undefined ? undefined : valueOf(name, option.value, typed)];
    });
    return command.read(Object.fromEntries(values) as Values<Options>, words);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(`${error.message}: see ${command.call} --help.`);
  }
}

function valueOf(name: string, kind: ValueKind<unknown>, words: string): unknown {
  const value = kind.parse(words);
  if (value !== undefined) return value;
  throw new UsageError(`--${name} must be ${kind.expected}${kind.isSecret ? "" : `, not "${words}"`}`);
}

function split(command: Command<unknown>, args: readonly string[]) {
  const { call, options } = command;
  const shapes = Object.entries(options).map(
    ([name, { value }]) => [name, { type: value === undefined ? "boolean" : "string" }] as const,
  );
  // Not strict: Node's own refusals are several sentences and advise what no command here takes.
  const { tokens } = parseArgs({
    args: [...args],
    options: Object.fromEntries(shapes),
    strict: false,
    tokens: true,
  });
  /** What follows each option, each time that it is given; empty for a switch. */
  const given = new Map<string, readonly string[]>();
  /** Where something stands without an option. */
  const words = new Set<number>();
  for (const token of tokens) {
    if (token.kind === "option-terminator") continue;
    if (token.kind === "positional") {
      if (command.words === undefined)
        throw new UsageError(`${shown(token.value, options)} follows no option`);
      words.add(token.index);
      continue;
    }
    const { name, rawName } = token;
    if (Object.hasOwn(options, name))
      given.set(name, [...(given.get(name) ?? []), valueAfter(token, options[name]?.value)]);
    else if (command.passesOn) words.add(token.index);
    else throw new UsageError(`${rawName} is no option of ${bare(call)}`);
  }
  return { given, words: args.filter((_, i) => words.has(i)) };
}

interface OptionToken {
  readonly rawName: string;
  readonly value: string | undefined;
  readonly inlineValue: boolean | undefined;
}

/** What follows the option on the line; empty for a switch. */
function valueAfter({ rawName, value, inlineValue }: OptionToken, kind?: ValueKind<unknown>): string {
  if (kind === undefined) {
    if (value !== undefined) throw new UsageError(`${rawName} takes no value`);
    return "";
  }
  const isMissing = value === undefined || value === "" || (!inlineValue && /^-./.test(value));
  if (isMissing) throw new UsageError(`${rawName} needs a value, ${kind.expected}`);
  return value;
}

/** Where an option takes a secret, a word that stands alone may be one. */
const shown = (words: string, options: Options): string =>
  Object.values(options).some(({ value }) => value?.isSecret) ? "a word" : `"${words}"`;

const bare = (call: string): string => call.replace(/ --$/, "");

export const asksForHelp = (args: readonly string[]): boolean =>
  args.includes("--help") || args.includes("-h");

/** What the command does, its options with their defaults, and an example. */
export function helpOf({ call, about, options, words, example }: Command<unknown>): string {
  const left = (name: string, { value }: Option): string =>
    `  --${name}${value === undefined ? "" : ` ${value.name}`}`;
  const all: [string, Option][] = [...Object.entries(options), ["help", { about: "this text (or -h)" }]];
  const width = Math.max(...all.map(([name, option]) => left(name, option).length)) + 2;
  const lines = all.map(([name, option]) => {
    const preset = option.default === undefined ? "" : ` (default ${option.default})`;
    return `${left(name, option).padEnd(width)}${option.about}${preset}`;
  });
  const required = Object.entries(options).filter(([, option]) => option.required);
  const usage = [call, ...required.map(([name, option]) => left(name, option).trim()), "[options]"];
  if (words !== undefined) usage.push(words);
  return `Usage: ${usage.join(" ")}\n\n${about}\n\n${lines.join("\n")}\n\nExample: ${`${example === "" ? bare(call) : call} ${example}`.trim()}\n`;
}
