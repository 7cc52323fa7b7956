import { expect } from "chai";
import { MaxUint256 } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { ChainError } from "../../../committee/chain/errors.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { openJournal } from "../../../committee/page/borrower/journal.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { deployKept } from "../jobs/deleverager/aKeeper.ts";
import type { Kept } from "../jobs/deleverager/aKeeper.ts";
import { readPoolView } from "./aLoanView.ts";

describe("A loan's history, as /api/loan gives it", function () {
  this.timeout(120_000);
  let connection: NetworkConnection;
  let kept: Kept;
  before(async () => {
    connection = await network.create();
  });
  beforeEach(async () => {
    kept = await connection.networkHelpers.loadFixture(deployKept);
    await kept.protect();
  });

  const repayAt = async (usd: number) => {
    await kept.setPrice("WETH", usd);
    await kept.deleverage();
  };

  /** A journal behind an endpoint that takes so many blocks at once, with the ranges that it has given. */
  const openLimited = (mostBlocks: number) => {
    const ranges: (readonly [from: number, to: number])[] = [];
    const logs = { areBehind: false };
    const rpc = hardhatRpc(connection.provider, undefined, (method, [filter]) => {
      if (method !== "eth_getLogs") return null;
      if (logs.areBehind) return [];
      const { fromBlock, toBlock } = filter as Readonly<Record<string, string>>;
      if (Number(toBlock) - Number(fromBlock) >= mostBlocks)
        throw new ChainError("RPC_REFUSED", "block range is too wide");
      ranges.push([Number(fromBlock), Number(toBlock)]);
      return null;
    });
    const journal = openJournal(lowerHex(kept.pool), lowerHex(kept.address));
    const read = async () => {
      const { signal } = new AbortController();
      const { number, hash, timestamp } = await rpc.head(signal);
      const at = { reader: rpc, multicall: lowerHex(kept.multicall), blockHash: hash, signal };
      return journal.read({ block: Number(number), time: Number(timestamp), at });
    };

    return { logs, rpc, ranges, read };
  };

  it("lists repayments with the fee that the borrower paid, and liquidations, the newest first", async () => {
    const { aave, tokens, borrower, keeper } = kept;
    const before = await readPoolView(kept);
    expect(before.history).to.deep.include({ events: [], repayments: 0, feesUsd: 0 });
    expect(before.protection!.activity).to.deep.include({ keepers: 0, latest: [] });

    await repayAt(130);
    const repaidAt = await kept.time.latest();
    const healthAfter = await kept.healthOf();
    await kept.setPrice("WETH", 100);
    await (await kept.token("USDC")).connect(keeper).approve(aave.pool, MaxUint256);
    await aave.pool
      .connect(keeper)
      .liquidationCall(tokens.WETH, tokens.USDC, borrower, 1_500_000_000n, false);

    const { history, protection } = await readPoolView(kept);
    const [liquidation, repayment] = history!.events;
    expect(liquidation).to.deep.include({
      kind: "liquidation",
      repaid: { name: "USDC", amount: 1_500 },
    });
    expectNearly(liquidation!.feeUsd, 0.05 * 1_500, 0.01);
    expect(repayment).to.include({ kind: "repayment", time: repaidAt });
    expectNearly(repayment!.feeUsd, repayment!.taken.amount * 130 - repayment!.repaid.amount, 0.01);
    expectNearly(repayment!.healthBefore, 1.079, 0.001);
    expectNearly(repayment!.healthAfter, healthAfter, 0.0001);
    expect(history).to.include({ repayments: 1, liquidations: 1, feesUsd: repayment!.feeUsd });
    expect(protection!.activity!.latest).to.deep.equal([
      { keeper: lowerHex(keeper.address), repayments: 1, lastAt: repaidAt },
    ]);
    expect((await readPoolView(kept, {}, kept.stranger.address)).history!.events).to.deep.equal([]);
  });

  it("calls it unread, and not empty, where the endpoints give no logs", async () => {
    const { history, protection } = await readPoolView(kept, { rpc: openLimited(0).rpc });

    expect([history, protection!.activity]).to.deep.equal([null, null]);
  });

  it("makes ten requests for the newest blocks, and ten more from where it ended", async () => {
    await repayAt(130);
    await connection.networkHelpers.mine(25);
    const { ranges, read } = openLimited(2);

    const first = await read();
    expect([ranges.length, first.to - first.from + 1, first.entries.length]).to.deep.equal([10, 20, 0]);

    await repayAt(115);
    const second = await read();
    expect(second.entries).to.have.length(2);
    expect(ranges).to.have.length(30);
    expect(second.from).to.equal(first.from - 20);
  });

  it("N7: finds a repayment whose log the endpoint gave only later", async () => {
    const { logs, read } = openLimited(Infinity);
    await repayAt(130);
    logs.areBehind = true;
    expect((await read()).entries).to.have.length(0);

    logs.areBehind = false;
    await connection.networkHelpers.mine();
    expect((await read()).entries).to.have.length(1);
  });

  it("forgets a repayment that a reorganisation took back", async () => {
    const { read } = openLimited(Infinity);
    const snapshot = await connection.networkHelpers.takeSnapshot();
    await repayAt(130);
    expect((await read()).entries).to.have.length(1);

    await snapshot.restore();
    await connection.networkHelpers.mine(3);
    expect((await read()).entries).to.have.length(0);
  });
});
