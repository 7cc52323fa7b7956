import { BreakwaterError } from "../../../../committee/lib/errors.ts";

/** What the reference says of one key of a file. */
interface Key {
  readonly meaning: string;
  /** Where the key's name does not say it. */
  readonly unit?: string;
  /** Where other keys or the contracts bound it more narrowly than its schema does. */
  readonly bounds?: string;
  /** What holds without the key, where the schema has no plain value for that. */
  readonly fallback?: string;
}

export type Keys = Readonly<Record<string, Key | string>>;

export interface Section {
  readonly heading: string;
  readonly introduction: string;
  readonly keys: Keys;
}

/** A whole page of the reference. `source` says where to change what it shows. */
export function renderPage(title: string, source: string, parts: readonly string[]): string {
  const notice = `<!-- \`npm run docs\` writes this page from ${source}. Do not edit it by hand. -->`;

  return `${[notice, `# ${title}`, ...parts].join("\n\n")}\n`;
}

/** Throws unless the descriptions in a file are of exactly the names that the code has. */
export function requireDescribed(
  inCode: readonly string[],
  described: readonly string[],
  file: string,
): void {
  const missing = new Set(inCode).difference(new Set(described));
  const unknown = new Set(described).difference(new Set(inCode));

  if (missing.size > 0)
    throw new BreakwaterError(
      "UNDESCRIBED",
      `${file} does not describe ${[...missing].join(", ")}: add it there.`,
    );
  if (unknown.size > 0)
    throw new BreakwaterError(
      "UNDESCRIBED",
      `${file} describes ${[...unknown].join(", ")}, which the code lacks: remove it.`,
    );
}
