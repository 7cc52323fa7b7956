// The option --times holds for a whole process, so that no study has to hand it down to the reader.
import { io } from "../../committee/lib/command-line/io.ts";
import type { Command } from "../../committee/lib/command-line/command.ts";
import { oneOf } from "../../committee/lib/command-line/values.ts";

const MEANINGS = ["start", "close", "nearest", "held"] as const;

/** What the times of a price file mean, where the file leaves that open. docs/data.md explains each. */
export type Times = (typeof MEANINGS)[number];

const OPTION = {
  value: oneOf("MEANING", MEANINGS),
  about: "settles unclear times of prices: start, close, nearest or held (docs/data.md)",
};

let running: { readonly times: Times | undefined; readonly said: Set<string> } | undefined;

/**
 * Gives a command the option --times, and lets the reader say on standard error how it understood the times.
 *
 * @example
 * await runCommand(withTimesOption(command), () => import("./main.ts"));
 */
export function withTimesOption<Input>(command: Command<Input>): Command<Input> {
  return {
    ...command,
    options: { ...command.options, times: OPTION },
    read: ({ times, ...values }, words) => {
      running = { times: OPTION.value.parse(String(times)), said: new Set() };
      return command.read(values, words);
    },
  };
}

export const chosenTimes = (): Times | undefined => running?.times;

/** The arguments that hand the option on to another command. */
export const timesArguments = (): string[] =>
  running?.times === undefined ? [] : ["--times", running.times];

/** Prints a line once, however often a command reads the same files. Outside a command it prints nothing. */
export function sayTimes(line: string): void {
  if (running === undefined || running.said.has(line)) return;

  running.said.add(line);
  io.stderr.write(`${line}\n`);
}
