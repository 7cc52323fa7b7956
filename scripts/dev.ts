import { defineCommand, UsageError } from "../committee/lib/command-line/command.ts";
import { whole } from "../committee/lib/command-line/values.ts";
import { runCommand } from "./command-line/run.ts";
import { checkPorts } from "./dev/ports.ts";
import { compileFor } from "./command-line/compile-for.ts";

const command = defineCommand({
  call: "npx breakwater dev",
  about: `Starts a local chain with Aave v3.6, Breakwater, a gated governor, four nodes, a keeper and the web app, and runs until Ctrl-C.
The web app offers a funded account, and a panel that moves prices and skips time. Every start begins a new chain.
docs/dev.md is the manual.`,
  options: {
    port: { value: whole(1, 65_535), default: "8545", about: "of the chain's endpoint" },
    "page-port": { value: whole(1, 65_535), default: "7300", about: "of the web app" },
  },
  example: "--port 8546 --page-port 7301",
  read: ({ port, "page-port": pagePort }) => {
    if (port === pagePort) throw new UsageError("--port and --page-port must differ");
    return { port, pagePort };
  },
});

await runCommand(command, () => ({
  main: async (ports) => {
    await checkPorts(ports);
    compileFor("scripts/dev/main.ts", "scripts/deploy/market-main.ts", "scripts/deploy/main.ts");

    await (await import("./dev/main.ts")).main(ports);
  },
}));
