import { io } from "../../committee/lib/command-line/io.ts";
import {
  asksForHelp,
  endWithReader,
  helpOf,
  readArguments,
  UsageError,
} from "../../committee/lib/command-line/command.ts";
import type { Command } from "../../committee/lib/command-line/command.ts";

/** The exit code of a command line that the command cannot take. */
const EXIT_USAGE = 2;

interface Program<Input> {
  /** Its result is the exit code, if it is a number. */
  readonly main: (input: Input) => unknown;
}

type Load<Input> = (input: Input) => Program<Input> | Promise<Program<Input>>;

/** Takes the words of a command line, and resolves with the exit code. */
export type Runner = (args: readonly string[]) => Promise<number>;

/**
 * The help comes before anything is loaded, so that it also answers where no package is installed and no contract compiled.
 * A failure that explains itself is printed as its sentence, and any other one rejects.
 */
export const toRunner =
  <Input>(command: Command<Input>, load: Load<Input>): Runner =>
  async (args) => {
    if (asksForHelp(args)) {
      io.stdout.write(helpOf(command));
      return 0;
    }

    try {
      const input = readArguments(command, args);
      const { main } = await load(input);
      const code = await main(input);

      return typeof code === "number" ? code : 0;
    } catch (error) {
      const sentence = sentenceOf(error);
      if (sentence === undefined) throw error;

      io.stderr.write(`${sentence}\n`);
      return error instanceof UsageError ? EXIT_USAGE : 1;
    }
  };

/** Runs a tool or a study as this process's program. */
export async function runCommand<Input>(command: Command<Input>, load: Load<Input>): Promise<void> {
  endWithReader();

  const code = await toRunner(command, load)(process.argv.slice(2));
  process.exitCode = code === 0 ? (process.exitCode ?? 0) : code;
}

/** The project's own errors have a code and a sentence; the system's say which file or what else it refused. */
function sentenceOf(error: unknown): string | undefined {
  if (!(error instanceof Error) || !("code" in error) || typeof error.code !== "string") return undefined;
  if ("errno" in error) return `The system refused: ${error.message}.`;
  return error.code.startsWith("ERR_") ? undefined : error.message;
}
