import { defineCommand } from "../../committee/lib/command-line/command.ts";
import { FILE } from "../../committee/lib/command-line/values.ts";
import { runCommand } from "../command-line/run.ts";

const command = defineCommand({
  call: "npm run pack:try --",
  about: `Uses both packages as a stranger would, from their tarballs and from the repository's URL, in new projects outside the
repository: the example project passes its tests with Hardhat and with Foundry, and breakwater start
runs two hours of a crisis. Prints sizes and times.`,
  options: {
    geth: { value: FILE, about: "follow the manual's local trial on this geth, instead of on Anvil" },
    tarballs: { about: "leave out the installation from the repository, which compiles everything again" },
    manual: { about: "only install breakwater from its tarball, and follow the manual's local trial" },
  },
  example: "--tarballs",
  read: (values) => values,
});

await runCommand(command, () => import("./pack/try.ts"));
