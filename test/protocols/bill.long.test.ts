import { expect } from "chai";
import { pinnedAt } from "../../committee/chain/chain-reader.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { readSteered } from "../../committee/node/bill/changes.ts";
import { findPool } from "../../committee/pool/protocols.ts";
import { estimateChangeGas } from "../../scripts/deploy/targets/pool/bill.ts";
import { hardhatRpc } from "../fixtures/committee/hardhatEndpoint.ts";
import { CALM, STORM } from "../fixtures/committee/hookRounds.ts";
import { isVault, steer, trail } from "./steering.ts";
import { describeRows } from "./suite.ts";
import type { GuardedPool, RowName } from "./suite.ts";

/** The gas of a node's transactions that change the pool, in both directions where there are two. */
async function measureChanges(guarded: GuardedPool, name: RowName): Promise<readonly number[]> {
  if (name === "compoundV2") {
    const { passHour, borrow } = await trail(guarded);
    const lowered = await passHour();
    await borrow(4_000);

    return [...lowered.gas, ...(await passHour()).gas];
  }

  const { passHour } = await steer(guarded, isVault(name) ? "supplyCap" : "ltvBps", 2_00, 2_00);
  const cut = await passHour(STORM);
  if (isVault(name)) return [...cut.gas, ...(await passHour(STORM)).gas];

  await passHour(CALM);
  return [...cut.gas, ...(await passHour(CALM)).gas];
}

describeRows("The bill is true", (open, name) => {
  it("has a change within 25 % of its gas, in deploy's plan and in a node's", async () => {
    const guarded = await open();
    const { connection, pool, multicall, steward, markets } = guarded;
    const measured = await measureChanges(guarded, name);

    const rpc = hardhatRpc(connection.provider);
    const { signal } = new AbortController();
    const at = pinnedAt({ rpc, contracts: { multicall }, signal }, await rpc.head(signal));
    const found = await findPool(
      lowerHex(pool.address),
      at,
      markets.map(({ subject }) => subject),
    );
    const changeGas = estimateChangeGas({ reader: found!.protocol });

    expect(measured).to.have.length(2);
    for (const gas of measured) expect(changeGas).to.be.closeTo(gas, Math.floor(gas / 4));

    const steered = await readSteered(lowerHex(await steward.getAddress()), markets, at);
    expect(steered).to.deep.equal(name === "compoundV2" ? [] : [{ bands: 1, changeGas }]);
  });
});
