import { resolve } from "node:path";
import { defineCommand } from "../../../committee/lib/command-line/command.ts";
import { FOLDER, whole } from "../../../committee/lib/command-line/values.ts";
import { runCommand } from "../../../scripts/command-line/run.ts";

const command = defineCommand({
  call: "npm run simulate:crash --",
  about: `Plays crashes with four members and a node without a seat, on the real Aave and Uniswap, against default clients, failing
endpoints and strangers. It ends with exit code 1 if an action was late or unexplained, or a limit was exceeded.`,
  options: {
    seed: {
      value: whole(0, 2 ** 30),
      default: "1",
      about: "the first crash; the same seed has the same faults",
    },
    seeds: { value: whole(1, 100_000), default: "10", about: "how many crashes" },
    code: { value: FOLDER, about: "runs the nodes of another installed checkout, such as that of a release" },
    verbose: { about: "every block and every node's log on standard error" },
  },
  example: "--seed 7 --seeds 1 --verbose",
  read: ({ code, ...others }) => ({
    ...others,
    root: resolve(code ?? resolve(import.meta.dirname, "../../..")),
  }),
});

await runCommand(command, () => ({
  main: async (options) => {
    await (await import("./simulate.ts")).main(options);
  },
}));
