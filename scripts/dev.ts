import { defineCommand, UsageError } from "../committee/lib/command-line/command.ts";
import { whole } from "../committee/lib/command-line/values.ts";
import { toRunner } from "./command-line/run.ts";
import { checkPorts } from "./local-chain/ports.ts";
import { FORK_OPTIONS, readForkOptions } from "./fork/options.ts";
import { compileFor } from "./command-line/compile-for.ts";

const command = defineCommand({
  call: "npx breakwater dev",
  about: `Starts a local chain with Aave v3.6, Breakwater, a gated governor, four nodes, a keeper and the web app, and runs until Ctrl-C.
The web app offers a funded account, and a panel that moves prices and skips time. Every start begins a new chain.
With --fork it runs on a local copy of a real chain instead, and guards your own pool or governor there.
docs/dev.md is the manual.`,
  options: {
    port: { value: whole(1, 65_535), default: "8545", about: "of the chain's endpoint" },
    "page-port": { value: whole(1, 65_535), default: "7300", about: "of the web app" },
    ...FORK_OPTIONS,
  },
  example: "--port 8546 --page-port 7301",
  read: ({ port, "page-port": pagePort, ...given }) => {
    if (port === pagePort) throw new UsageError("--port and --page-port must differ");
    return { port, pagePort, fork: readForkOptions(given) };
  },
});

export const run = toRunner(command, () => ({
  main: async ({ fork, ...ports }) => {
    await checkPorts(ports);
    if (fork !== null) {
      compileFor("scripts/dev/fork-main.ts", "scripts/deploy/commands/deploy.ts");
      await (await import("./dev/fork-main.ts")).main(fork, ports);
    }

    compileFor(
      "scripts/dev/main.ts",
      "scripts/deploy/commands/market.ts",
      "scripts/deploy/commands/deploy.ts",
    );

    await (await import("./dev/main.ts")).main(ports);
  },
}));
