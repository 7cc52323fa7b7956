import { expect } from "chai";
import type { Finding } from "../../../../scripts/deploy/checks/deployment.ts";
import { tellChanges } from "../../../../scripts/deploy/commands/check.ts";

describe("tellChanges", () => {
  it("says everything once, then only what changed, and outlives an endpoint that is away", async () => {
    const said: string[] = [];
    let live: readonly Finding[] | Error = [];
    async function* check(): AsyncGenerator<Finding> {
      await Promise.resolve();
      if (live instanceof Error) throw live;
      yield* live;
    }
    const take = (): string[] => said.splice(0);
    const { compare, compareAgain } = tellChanges(check, (line) => said.push(line));

    const code: Finding = { what: "code", differences: [] };
    live = [code, { what: "roles", differences: ["a is a stranger's", "b is missing"] }];
    expect(await compare()).to.deep.equal({ differing: 1, parts: 2 });
    expect(take()).to.deep.equal(["ok    code", "DIFF  roles: a is a stranger's; b is missing"]);

    expect(await compareAgain("1 ")).to.equal(false);
    expect(take(), "nothing changed").to.deep.equal([]);

    live = new Error("gone");
    expect(await compareAgain("2 ")).to.equal(false);
    expect(await compareAgain("3 ")).to.equal(false);
    expect(take()).to.deep.equal(["2 FAIL  endpoint: gone"]);

    live = [code, { what: "roles", differences: [] }];
    expect(await compareAgain("4 ")).to.equal(true);
    expect(take()).to.deep.equal(["4 ok    roles", "4 ok    endpoint"]);
  });
});
