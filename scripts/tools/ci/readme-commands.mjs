// Runs every command that the `sh` blocks of these pages show, in order, as a stranger would type it.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";

const PAGES = ["README.md", "scripts/README.md"];
/** The clone that CI starts from, and what it runs by itself. `dev` never ends: the page's tests start and stop it. */
const ELSEWHERE = [/^git clone/, /^cd /, /^npm (?:start|test)$/, /^npm run check$/, /^npm run dev$/];

const commands = PAGES.flatMap((page) => [...readFileSync(page, "utf8").matchAll(/```sh\n([\s\S]*?)```/g)])
  .flatMap(([, block]) => block.split("\n"))
  .map((line) => line.replace(/\s+#.*$/, "").trim())
  .filter((line) => line !== "" && !line.startsWith("#"))
  .filter((line) => !ELSEWHERE.some((pattern) => pattern.test(line)));

if (commands.length === 0) throw new Error("No page shows a command in an `sh` block: nothing was checked.");

for (const command of new Set(commands)) {
  const begun = Date.now();
  console.log(`\n== ${command}`);
  const { status } = spawnSync(command, { shell: true, stdio: "inherit" });
  if (status !== 0) {
    console.error(`The command failed with exit code ${status}: ${command}`);
    process.exit(1);
  }
  console.log(`== ended after ${Math.round((Date.now() - begun) / 1000)} s`);
}
console.log(`${new Set(commands).size} commands of the documents ran.`);
