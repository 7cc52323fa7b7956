import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";

const ROOT = join(import.meta.dirname, "..", "..");

const withoutCode = (page: string): string =>
  readFileSync(join(ROOT, page), "utf8").replaceAll(/```[\s\S]*?```/g, "");

/** As GitHub makes them from headings. */
const anchorsOf = (page: string): string[] =>
  [...withoutCode(page).matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, "")
      .replaceAll(" ", "-"),
  );

function leadsSomewhere(page: string, link: string): boolean {
  const [path = "", anchor] = link.split("#");
  const target = path === "" ? page : join(dirname(page), path);
  return existsSync(join(ROOT, target)) && (anchor === undefined || anchorsOf(target).includes(anchor));
}

describe("The manual", () => {
  it("links only to files and headings that exist", () => {
    const pages = globSync("{*,{docs,contracts,deployments,committee,scripts}/*}.md", { cwd: ROOT });
    const links = pages.flatMap((page) =>
      [...withoutCode(page).matchAll(/\]\((?!https?:)([^)]+)\)/g)].map(
        ([, link = ""]) => [page, link] as const,
      ),
    );
    expect(links.length).to.be.above(200);
    expect(links.filter((link) => !leadsSomewhere(...link))).to.deep.equal([]);
    expect(["nowhere.md", "#nowhere"].map((link) => leadsSomewhere("README.md", link))).to.deep.equal([
      false,
      false,
    ]);
  });
});
