// A proposal's description as proposers write it: Markdown, perhaps under front matter, or JSON as on Venus.

/** A text of a JSON object, still escaped. The object may be cut off, or not be valid. */
const findField = (text: string, name: string): string | undefined =>
  new RegExp(String.raw`^\s*\{.*?"${name}":\s*"((?:[^"\\]|\\.)*)"`, "s").exec(text)?.[1];

/** The title of the front matter or of a text in JSON (Venus), or the first line that has words, as governors' pages show it. */
export function titleOf(text: string): string {
  // The patterns below take long on a long line of spaces.
  const description = text.slice(0, 4_000);
  const [head = "", matter = ""] = /^\s*---\r?\n(.*?)\n---\s*/s.exec(description) ?? [];
  const inJson = findField(description, "title");
  const title = inJson?.replaceAll(/\\(["\\/])/g, "$1") ?? /^title:\s*["']?(.*?)["']?\s*$/m.exec(matter)?.[1];
  // Some proposers type a line break as a backslash and an n.
  const body = description.slice(head.length).replaceAll(/(\\r)?\\n/g, "\n");
  return title ?? (body.trim().split("\n", 1)[0] ?? "").replace(/^#+\s*/, "").trim();
}

/** The Markdown of a description. */
export function bodyOf(text: string): string {
  const inJson = findField(text, "description");
  if (inJson === undefined) return text;

  try {
    return JSON.parse(`"${inJson}"`) as string;
  } catch {
    return text;
  }
}
