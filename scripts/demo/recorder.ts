import { appendFileSync } from "node:fs";
import { join } from "node:path";
import type { Common, Hour, Line, RunLine } from "./recording.ts";
import { writeFile } from "./run-folder.ts";
import type { RunDeps, Scenario } from "./run.ts";
import { DETAILS_FILE, createScreen, wrapped } from "./screen.ts";
import { describeProgress } from "./terminal.ts";

/** Passes what happens in a run on to the screen, to the page, to the recording and to the details. */
export class Recorder<H extends Hour, Own> {
  readonly hours: H[] = [];
  readonly #scenario: Scenario<H, Own>;
  readonly #folder: string;
  readonly #deps: RunDeps;
  readonly #tell: (line: Line<H, Common & Own>) => void;
  readonly #tellInFull: ((line: Line<H, Common & Own>) => void) | undefined;
  readonly #fullRows: string[] = [];
  /** When each round ended. */
  readonly #endedAt: number[] = [];

  constructor(scenario: Scenario<H, Own>, about: RunLine, folder: string, deps: RunDeps) {
    const { tell, tellInFull } = scenario;

    this.#scenario = scenario;
    this.#folder = folder;
    this.#deps = deps;
    this.#tell = createScreen(about, tell(about), deps.say);
    this.#tellInFull =
      tellInFull &&
      createScreen(about, tellInFull(about), (row) => {
        this.#addDetail(row);
      });
  }

  readonly record = (line: Line<H, Common & Own>): void => {
    this.#keep(line);
    this.#tell(line);
    if (line.kind !== "hour") return;

    const { rounds } = this.#scenario;
    this.hours.push(line);
    this.#endedAt.push(performance.now());
    if (rounds !== undefined) this.#deps.showStatus?.(describeProgress(this.#endedAt, rounds));
  };

  /** Tells the end on the screen, before the scenario's study. */
  summarise(result: Common & Own): void {
    this.#deps.showStatus?.("");
    this.#tell({ kind: "end", result });

    if (this.#scenario.study !== undefined) this.#deps.showStatus?.(`Writing ${DETAILS_FILE}.`);
  }

  close(result: Common & Own): void {
    this.#keep({ kind: "end", result });

    const details = this.#scenario.details?.(result).flatMap(wrapped);
    if (details !== undefined)
      writeFile(join(this.#folder, DETAILS_FILE), `${[...details, "", ...this.#fullRows].join("\n")}\n`);
    this.#deps.showStatus?.("");
  }

  /** A run that fails keeps its rounds. One that ends puts its statistics above them. */
  #addDetail(row: string): void {
    this.#fullRows.push(row);
    appendFileSync(join(this.#folder, DETAILS_FILE), `${row}\n`);
  }

  #keep(line: Line<H, Common & Own>): void {
    appendFileSync(join(this.#folder, "run.jsonl"), `${JSON.stringify(line)}\n`);
    this.#tellInFull?.(line);
    this.#deps.watch?.(line);
  }
}
