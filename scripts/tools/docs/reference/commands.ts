import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { promisify } from "node:util";
import { renderPage } from "./page.ts";

const BREAKWATER = "scripts/breakwater.ts";

/** npm runs `prepare` by itself. */
const NO_COMMANDS = ["prepare"];

async function readHelp(...words: readonly string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(process.execPath, [...words, "--help"]);
  return stdout.trimEnd();
}

/** One at a time, because each starts a process. */
async function renderHelps(
  commands: readonly (readonly [title: string, ...words: string[]])[],
): Promise<string[]> {
  const sections: string[] = [];
  for (const [title, ...words] of commands)
    sections.push(`### ${title}\n\n\`\`\`text\n${await readHelp(...words)}\n\`\`\``);

  return sections;
}

export async function renderCommands(): Promise<string> {
  const overview = await readHelp(BREAKWATER);
  const names = [...overview.matchAll(/^ {2}([a-z-]+) {2}/gm)].map(([, name = ""]) => name);

  const { scripts } = JSON.parse(readFileSync("package.json", "utf8")) as { scripts: Record<string, string> };
  const entries = Object.entries(scripts)
    .filter(([name]) => !NO_COMMANDS.includes(name))
    .map(([name, line]) => ({ name, words: line.slice(line.search(/\S+\.ts\b/)).split(" ") }));
  const isAlias = ({ words: [file] }: (typeof entries)[number]): boolean => file === BREAKWATER;

  const aliases = entries.filter(isAlias).map(({ name }) => `\`npm run ${name}\``);
  const others = entries.filter((entry) => !isAlias(entry));

  return renderPage("Command reference", "each command's --help", [
    "This page shows what each command prints with `--help`. Any command exits with code 141 if the reader of its output leaves before it has finished.",
    "## The command breakwater",
    `These commands work in a clone, and in a project that has installed the package. In a clone, ${aliases.join(", ")} run the same code, and first install and compile what it needs.`,
    `\`\`\`text\n${overview}\n\`\`\``,
    ...(await renderHelps(names.map((name) => [`npx breakwater ${name}`, BREAKWATER, name]))),
    "## Commands of the repository",
    "These commands work only in a clone. Put `--` before their options.",
    ...(await renderHelps(others.map(({ name, words }) => [`npm run ${name}`, ...words]))),
  ]);
}
