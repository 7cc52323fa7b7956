import { FOLDER } from "../../committee/lib/command-line/values.ts";
import { defineCommand } from "../../committee/lib/command-line/command.ts";
import { runCommand } from "../command-line/run.ts";

const command = defineCommand({
  call: "npm run pack:all --",
  about: `Writes two tarballs for npm: @breakwater/contracts, which has the Solidity sources, ABIs and a client, and breakwater,
which has the node and the commands as JavaScript.`,
  options: { out: { value: FOLDER, default: "reports/packages", about: "where they are written" } },
  example: "--out /tmp/packages",
  read: (values) => values,
});

await runCommand(command, () => import("./pack/main.ts"));
