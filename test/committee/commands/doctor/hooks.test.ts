import { expect } from "chai";
import { toBeHex } from "ethers";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { network } from "hardhat";
import { diagnoseHooks } from "../../../../committee/commands/doctor/hooks.ts";
import type { Rpc } from "../../../../committee/chain/rpc.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Roster } from "../../../../committee/chain/roster.ts";
import { aCheck } from "../../../fixtures/committee/aCheck.ts";
import { gasKey } from "../../../fixtures/committee/aCommittee.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { aHookCallerOn } from "../../../fixtures/committee/aHookCaller.ts";
import { aStewardPolicy, assetAt, deployHooks } from "../../../fixtures/deployHooks.ts";

const connection = await network.create();
const NEVER = new AbortController().signal;

/** A steward and a guardian on a chain, and what the doctor says of a configuration of them. */
const aPatient = async () => {
  const hooks = await deployHooks(connection);
  await hooks.steward.setPolicy(hooks.id, aStewardPolicy(await hooks.adapter.getAddress(), assetAt(0)));
  const { contracts, rpc } = await aHookCallerOn(connection, hooks);
  const { steward, guardian, oracle, multicall } = contracts;
  const roster = { markets: [{ id: lowerHex(hooks.id) }] } as unknown as Roster;
  const examine = async (section: Record<string, unknown> = {}) => {
    const { lines, check } = aCheck();
    const config = aConfig({ chain: { oracle, multicall }, hooks: { steward, guardian, ...section } });
    await diagnoseHooks({ config, rpc: rpc as Rpc, roster, check }, NEVER);
    return lines;
  };
  return { ...hooks, steward, guardian, oracle, examine };
};

describe("The doctor of the hooks", function () {
  this.timeout(60_000);

  it("names what a node would call for now, and what the protocol would refuse", async () => {
    const { examine, score, adapter, id, steward, guardian } = await aPatient();
    await score({ score: 1_00 });
    expect(await examine()).to.deep.equal([
      `ok hooks: steward ${steward!}, guardian ${guardian!}`,
      "ok hooks' gas money: the account of the reports pays",
      "ok hooks due: nothing",
    ]);
    await score({ score: 30_00, round: 2 });
    expect((await examine()).at(-1)).to.equal(`ok hooks due: tighten of ${id.slice(0, 10)}`);
    await adapter.setFault(assetAt(0), 1);
    expect((await examine()).at(-1)).to.equal(
      `FAIL hooks due: tighten of ${id.slice(0, 10)}: the protocol refuses the change`,
    );
  });

  it("names a contract that is none, and one that follows another oracle", async () => {
    const { examine, oracle } = await aPatient();
    const other = await aPatient();
    expect((await examine({ steward: oracle }))[0]).to.match(
      /^FAIL hooks: 0x[0-9a-f]{40} does not answer oracle\(\)/,
    );
    expect((await examine({ guardian: other.guardian }))[0]).to.match(
      /^FAIL hooks: 0x[0-9a-f]{40} follows the oracle 0x[0-9a-fA-F]{40}, "chain.oracle" is 0x[0-9a-f]{40}: correct "hooks.guardian"$/,
    );
  });

  it("wants money on an account of its own", async () => {
    const { examine } = await aPatient();
    const folder = mkdtempSync(join(tmpdir(), "breakwater-hooks-"));
    const file = join(folder, "key");
    const { key, address } = gasKey(20);
    writeFileSync(file, key.privateKey, { mode: 0o600 });
    try {
      const section = { gas: `file://${file}` };
      expect((await examine(section))[1]).to.equal(
        `FAIL hooks' gas money: the account ${lowerHex(address)} is empty: send it some of the chain's currency`,
      );
      await connection.ethers.provider.send("hardhat_setBalance", [address, toBeHex(10n ** 18n)]);
      expect((await examine(section))[1]).to.equal(`ok hooks' gas money: 1.0 on ${lowerHex(address)}`);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
