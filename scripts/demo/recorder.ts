import { appendFileSync } from "node:fs";
import { join } from "node:path";
import type { Common, Hour, Line, RunLine } from "./recording.ts";
import { writeFile } from "../local-chain/run-folder.ts";
import { DETAILS_FILE, createScreen, wrapped } from "./screen.ts";
import type { Teller } from "./screen.ts";
import { describeProgress } from "./terminal.ts";

/** How one kind of run is told. */
export interface Telling<H extends Hour, Own> {
  /** How many rounds it will record, where that is known. */
  readonly rounds?: number;
  readonly tell: (run: RunLine) => Teller<H, Common & Own>;
  /** Tells all that `tell` leaves out too, for the end of the details. */
  readonly tellInFull?: (run: RunLine) => Teller<H, Common & Own>;
  /** Rows for the run's folder that the screen leaves out. */
  readonly details?: (result: Common & Own) => readonly string[];
}

/** Who is told of a run. */
export interface Audience {
  /** Prints a row. */
  readonly say: (row: string) => void;
  /** Shows how far the run is, until the next call. */
  readonly showStatus?: (text: string) => void;
  /** Is told every line of the record. */
  readonly watch: ((line: Line) => void) | undefined;
}

/** Passes what happens in a run on to the screen, to the page, to the recording and to the details. */
export class Recorder<H extends Hour, Own> {
  readonly hours: H[] = [];
  readonly #telling: Telling<H, Own>;
  readonly #folder: string;
  readonly #audience: Audience;
  readonly #tell: (line: Line<H, Common & Own>) => void;
  readonly #tellInFull: ((line: Line<H, Common & Own>) => void) | undefined;
  readonly #fullRows: string[] = [];
  /** When each round ended. */
  readonly #endedAt: number[] = [];

  constructor(telling: Telling<H, Own>, about: RunLine, folder: string, audience: Audience) {
    const { tell, tellInFull } = telling;

    this.#telling = telling;
    this.#folder = folder;
    this.#audience = audience;
    this.#tell = createScreen(about, tell(about), audience.say);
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

    const { rounds } = this.#telling;
    this.hours.push(line);
    this.#endedAt.push(performance.now());
    if (rounds !== undefined) this.#audience.showStatus?.(describeProgress(this.#endedAt, rounds));
  };

  /** Tells the end on the screen, before the scenario's study. */
  summarise(result: Common & Own): void {
    this.#audience.showStatus?.("");
    this.#tell({ kind: "end", result });
  }

  close(result: Common & Own): void {
    this.#keep({ kind: "end", result });

    const details = this.#telling.details?.(result).flatMap(wrapped);
    if (details !== undefined)
      writeFile(join(this.#folder, DETAILS_FILE), `${[...details, "", ...this.#fullRows].join("\n")}\n`);
    this.#audience.showStatus?.("");
  }

  /** A run that fails keeps its rounds. One that ends puts its statistics above them. */
  #addDetail(row: string): void {
    this.#fullRows.push(row);
    appendFileSync(join(this.#folder, DETAILS_FILE), `${row}\n`);
  }

  #keep(line: Line<H, Common & Own>): void {
    appendFileSync(join(this.#folder, "run.jsonl"), `${JSON.stringify(line)}\n`);
    this.#tellInFull?.(line);
    this.#audience.watch?.(line);
  }
}
