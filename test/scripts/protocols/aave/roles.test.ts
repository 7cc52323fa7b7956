import { expect } from "chai";
import { rightsFor } from "../../../../scripts/protocols/aave/roles.ts";
import { readParameters } from "../../../../scripts/deploy/parameters.ts";

describe("rightsFor", () => {
  it("asks for the roles that the policy on the pool's losses uses, where no reserve has one", async () => {
    const { pool } = await readParameters("demo");
    const rights = rightsFor({ steward: {}, guardian: {}, pool });
    expect(rights.map(({ adapter, role }) => `${adapter} ${role}`)).to.include("pause RISK_ADMIN");
  });
});
