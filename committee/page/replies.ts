// What a route may answer besides JSON.
import { BreakwaterError } from "../lib/errors.ts";

/** The visitor's mistake, answered with the status 400. */
export class QueryError extends BreakwaterError<"BAD_QUERY"> {}

/** The visitor may try again in a moment, which the status 429 says. */
export class BusyError extends BreakwaterError<"BUSY"> {}

/** A CSV file that is made while it is sent. */
export class CsvDownload {
  readonly name: string;
  readonly parts: AsyncIterable<string>;

  constructor(name: string, parts: AsyncIterable<string>) {
    this.name = name;
    this.parts = parts;
  }
}
