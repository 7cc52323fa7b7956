import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { MARKET_KIND } from "../../../../committee/chain/roster.ts";
import type { Market } from "../../../../committee/chain/roster.ts";
import type { Snapshot, SnapshotTaker } from "../../../../committee/scoring/snapshot.ts";
import { withPolicies } from "../../../../committee/scoring/scores/pool/policies.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { aRung, deployHooks } from "../../../fixtures/deployHooks.ts";
import { NEVER } from "../../pool/aLendingPool.ts";

const connection = await network.create();

describe("A snapshot with the guardian's policies", () => {
  it("P8 has each market's lowest rung as it stands at the block, and nothing for a market without a policy", async () => {
    const { guardian, ids, guardianPolicy } = await deployHooks(connection, 2);
    const multicall = lowerHex(await (await connection.ethers.deployContract("Multicall3")).getAddress());
    const reader = hardhatRpc(connection.provider);
    const markets = ids.map((id) => ({ id: lowerHex(id), kind: MARKET_KIND.Pool }) as Market);
    const bare: SnapshotTaker = { last: null, take: (block) => Promise.resolve({ block } as Snapshot) };
    const taker = withPolicies(bare, markets, lowerHex(await guardian.getAddress()), { reader, multicall });
    const readLevels = async () => [...(await taker.take(await reader.head(NEVER), NEVER)).actsFromBps!];

    const policy = await guardianPolicy();
    await guardian.setPolicy(ids[0]!, policy);
    expect(await readLevels()).to.deep.equal([[markets[0]!.id, 40_00]]);

    policy.rungs[0] = aRung(7_00, 2_00);
    await guardian.setPolicy(ids[0]!, policy);
    expect(await readLevels()).to.deep.equal([[markets[0]!.id, 7_00]]);
  });
});
