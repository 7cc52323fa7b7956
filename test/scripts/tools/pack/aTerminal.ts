import { spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { AS_IN_A_TERMINAL } from "../../../../scripts/tools/pack/example.ts";
import type { Project } from "../../../../scripts/tools/pack/project.ts";

export interface Terminal {
  /** Resolves with what the commands print. Rejects with all output so far if one of them fails. */
  type(commands: string): Promise<string>;
  /** Also ends what runs in the background. */
  close(): Promise<void>;
}

const PROMPT = "\nReady for more.\n";

/** One shell in a project, which keeps its variables and its jobs while the test does something else. */
export function openTerminal(project: Project): Terminal {
  const shell = spawn("bash", ["-e"], project.place());
  const closed = once(shell, "exit");

  let printed = "";
  const output = new EventEmitter();
  for (const stream of [shell.stdout, shell.stderr])
    stream.on("data", (text) => {
      printed += String(text);
      output.emit("more");
    });
  shell.stdin.write(`${AS_IN_A_TERMINAL}\n`);

  return {
    async type(commands) {
      const start = printed.length;
      shell.stdin.write(`{\n${commands}\n} < /dev/null\nprintf '${PROMPT}'\n`);

      while (!printed.includes(PROMPT, start)) {
        if (shell.exitCode !== null) throw new Error(`A command failed:\n${printed}`);
        await Promise.race([once(output, "more"), closed]);
      }
      return printed.slice(start);
    },
    async close() {
      shell.stdin.end();
      await closed;
    },
  };
}
