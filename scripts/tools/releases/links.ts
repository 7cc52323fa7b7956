import { posix } from "node:path";
import { findFiles, read } from "../pack/sources.ts";

const PAGES = "{*,{docs,docs/reference,contracts,deployments,committee,scripts}/*}.md";

function listTargets(page: string): readonly string[] {
  const prose = read(page).replaceAll(/```[\s\S]*?```/g, "");

  return [...prose.matchAll(/\]\(([^):#]+\.md)(#[^)]+)?\)/g)].map(
    ([, path = "", anchor = ""]) => posix.join(posix.dirname(page), path) + anchor,
  );
}

/** The earlier links, and those from one page of today's manual to another. */
export const recordLinks = (earlier: readonly string[]): readonly string[] =>
  [...new Set([...earlier, ...findFiles(PAGES).flatMap(listTargets)])].sort();
