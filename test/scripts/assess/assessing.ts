import { expect } from "chai";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readArguments } from "../../../committee/lib/command-line/command.ts";
import { assessCommand } from "../../../scripts/assess/command.ts";
import { run } from "../../../scripts/assess/main.ts";
import type { Assessment } from "../../../scripts/assess/types.ts";

export const HEADER = "pool,borrower,side,asset,usd,price,threshold,bonus,emode,health";

export const optionsOf = (...args: readonly string[]) => readArguments(assessCommand, args);

/** What the command finds with these arguments, of each pool. */
export const assessAll = async (...args: readonly string[]): Promise<Assessment[]> => run(optionsOf(...args));

export const assessOne = async (...args: readonly string[]): Promise<Assessment> =>
  (await assessAll(...args))[0]!;

/** The sentence with which the command refuses these arguments. */
export async function refusalOf(...args: readonly string[]): Promise<string> {
  const error: unknown = await assessAll(...args).then(
    () => expect.fail("It was not refused."),
    (thrown: unknown) => thrown,
  );
  // The command line prints only an error with a code as a sentence.
  expect(error, String(error)).to.have.property("code").that.does.not.match(/^ERR_/);
  return (error as Error).message;
}

/** A folder for the tests of the suite in which this is called. */
export function aFolder() {
  let folder = "";
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-assess-"));
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });
  const path = (name: string): string => join(folder, name);
  const write = (name: string, ...lines: readonly string[]): string => {
    writeFileSync(path(name), `${lines.join("\n")}\n`);
    return path(name);
  };
  return { path, write };
}

/** Keeps what the command says on standard error from the tests' output, and holds it for the current test. */
export function listenToErrors(): string[] {
  const said: string[] = [];
  const write = process.stderr.write.bind(process.stderr);
  beforeEach(() => {
    said.length = 0;
    process.stderr.write = (text: string) => said.push(text) > 0;
  });
  afterEach(() => {
    process.stderr.write = write;
  });
  return said;
}
