import { spawnSync } from "node:child_process";
import { BreakwaterError } from "../../committee/lib/errors.ts";

/** Names of the same browser, as systems install it. */
const BROWSERS = ["chromium", "chromium-browser", "google-chrome", "chrome"];

export function findBrowser(): string {
  const named = process.env["CHROMIUM"];
  // Prints the path of each that is there.
  const { stdout, error } = spawnSync("which", named === undefined ? BROWSERS : [named], {
    encoding: "utf8",
  });
  const [found = ""] = error === undefined ? stdout.split("\n") : [];
  if (found !== "") return found;
  const missing =
    named === undefined ? "Chromium is not installed" : `CHROMIUM names ${named}, which is no program`;
  throw new BreakwaterError(
    "BROWSER_MISSING",
    `${missing}: install it (Debian: apt-get install chromium), or name a browser in the variable CHROMIUM.`,
  );
}
