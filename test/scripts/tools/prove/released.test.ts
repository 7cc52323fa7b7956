import { expect } from "chai";
import { breaksOf } from "../../../../scripts/tools/prove/snapshots/released.ts";

describe("What breaks a release", () => {
  const released = { "interface I": ["function f()"], "contract C": ["function f()"], routes: ["/status"] };

  it("is no addition, but to an interface's functions", () => {
    const more = ["function f()", "function g()", "event E()"];
    expect(breaksOf(released, { ...released, "contract C": more, "interface J": more })).to.deep.equal([]);
    expect(breaksOf(released, { ...released, "interface I": more })).to.deep.equal([
      "interface I has gained: function g()",
    ]);
  });

  it("is each name or shape that is gone", () => {
    expect(
      breaksOf(released, { "interface I": ["function f()"], "contract C": ["function f(uint8 a)"] }),
    ).to.deep.equal(["contract C has lost: function f()", "routes is gone."]);
  });
});
