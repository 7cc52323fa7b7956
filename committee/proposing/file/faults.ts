import type { z } from "zod";
import type { JsonFile } from "../../lib/json-file.ts";
import { faultsOf } from "../../lib/schema.ts";
import { ReviewError } from "../../lib/errors.ts";
import { printable } from "../../lib/words.ts";

/** Where a value stands in a file. */
export type Path = readonly PropertyKey[];

export const isObject = (json: unknown): json is Readonly<Record<string, unknown>> =>
  typeof json === "object" && json !== null && !Array.isArray(json);

/** Finding the line of a fault takes a walk through the file. */
const MOST_FAULTS = 100;

/** Collects everything that is wrong with a proposal file, so that one refusal lists it all. */
export class Faults {
  readonly #issues: z.core.$ZodIssue[] = [];
  readonly #unknownKeys = new Map<string, Path[]>();

  /** @param message goes on after the name of the place: "must be an address" */
  add(path: Path, message: string): void {
    this.#issues.push({ code: "custom", path: [...path], message });
  }

  addUnknownKey(call: Path, key: string): void {
    const calls = this.#unknownKeys.get(key) ?? [];
    calls.push(call);
    this.#unknownKeys.set(key, calls);
  }

  /** Returns undefined if the value does not fit the schema. */
  parse<T>(schema: z.ZodType<T>, json: unknown, path: Path): T | undefined {
    const read = schema.safeParse(json);
    for (const issue of read.error?.issues ?? [])
      this.#issues.push({ ...issue, path: [...path, ...issue.path] });

    return read.data;
  }

  /** Throws a sentence that names the place of each fault, if there is any. */
  assertNone(source: JsonFile): void {
    const issues = [...[...this.#unknownKeys].map(toUnknownKeyIssue), ...this.#issues];
    if (issues.length === 0) return;

    const clauses = issues.slice(0, MOST_FAULTS).flatMap((issue) => faultsOf([issue], source));
    const more = issues.length > MOST_FAULTS ? [`${issues.length - MOST_FAULTS} more faults`] : [];
    throw new ReviewError(
      printable(`${source.file} is no proposal file: ${[...clauses, ...more].join("; ")}.`),
    );
  }
}

function toUnknownKeyIssue([key, [first = [], ...others]]: [string, Path[]]): z.core.$ZodIssue {
  const spread = others.length === 0 ? "" : ` in ${others.length + 1} calls`;
  const message = `is an unknown key${spread}, and may change what is sent: delete it, or name it "data" if it is calldata`;

  return { code: "custom", path: [...first, key], message };
}
