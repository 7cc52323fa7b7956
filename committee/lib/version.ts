import { readFileSync } from "node:fs";

/** The one version of contracts, node and commands: that of package.json, in a clone and in the package. */
export const readVersion = (): string =>
  (JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8")) as { version: string })
    .version;
