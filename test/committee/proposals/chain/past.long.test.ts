import { expect } from "chai";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { ChainError } from "../../../../committee/chain/errors.ts";
import type { RawLog } from "../../../../committee/chain/logs.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { examineNewProposal } from "../../../../committee/page/propose/review-new.ts";
import { readDao } from "../../../../committee/proposals/chain/dao.ts";
import type { Dao } from "../../../../committee/proposals/chain/dao.ts";
import { createGovernorLog } from "../../../../committee/proposals/chain/governor-log.ts";
import { provePast } from "../../../../committee/proposals/chain/past.ts";
import { actionsOf } from "../../../../committee/proposals/chain/payload.ts";
import { createSimulator } from "../../../../committee/proposals/chain/simulate.ts";
import { takeProposalSnapshot } from "../../../../committee/proposals/chain/snapshot.ts";
import { EVERY_KIND, SEAT_KINDS, deployExistingDao } from "../../../fixtures/anExistingDao.ts";
import type { ExistingDao } from "../../../fixtures/anExistingDao.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER } from "./aChainOfLogs.ts";

const PAYEE = `0x${"a1".repeat(20)}`;

type Reading = (fromBlock: number, isPruned: boolean) => Promise<Dao>;

async function openReading(
  { ethers, provider }: NetworkConnection,
  dao: ExistingDao,
  oldestKept: number,
): Promise<Reading> {
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  const governor = lowerHex(await dao.governor.getAddress());

  // As reth does, it refuses old state, and leaves out old logs without an error.
  const prune = (method: string, params: readonly unknown[]): unknown => {
    if (method === "eth_getCode" && Number(params[1]) < oldestKept)
      throw new ChainError("RPC_REFUSED", "pruned history unavailable");
    if (method !== "eth_getLogs") return undefined;

    return (provider.request({ method, params }) as Promise<RawLog[]>).then((logs) =>
      logs.filter(({ blockNumber }) => Number(blockNumber) >= oldestKept),
    );
  };

  return async (fromBlock, isPruned) => {
    const reader = hardhatRpc(provider, 31_337, isPruned ? prune : undefined);
    const block = await reader.head(NEVER);
    const history = await createGovernorLog(reader, governor, BigInt(fromBlock)).read(block, NEVER);
    const lists = { treasury: [], tokens: [], verified: [], established: [], functions: [] };
    const config = { governor, name: "DAO", fromBlock, ...lists };
    const at = { reader, multicall, blockHash: block.hash, signal: NEVER };

    return readDao({ config, chainId: 31_337, freshBlocks: 1n, history, block, at });
  };
}

for (const kind of EVERY_KIND)
  describe(`The past of a governor of version ${kind.version}`, () => {
    let read: Reading;
    /** Between an executed proposal and an open one. */
    let between: number;

    before(async () => {
      const connection = await network.create();
      const { networkHelpers } = connection;
      const dao = await deployExistingDao(connection, kind);

      await dao.enact([{ target: PAYEE, data: "0x" }], "An old poll");
      await networkHelpers.mine();
      between = await networkHelpers.time.latestBlock();
      await dao.propose([{ target: PAYEE, data: "0x" }], "A new poll");
      await networkHelpers.mine();

      read = await openReading(connection, dao, between);
    });

    /** What a node and the review of a draft make of the open proposal's calls. */
    async function judgeOn(dao: Dao) {
      const open = dao.history.proposals.at(-1)!;
      const simulate = createSimulator(silentLogger);
      const { snapshot, degraded } = await takeProposalSnapshot(open, dao, simulate);
      const draft = await examineNewProposal(
        { actions: actionsOf(open)!, description: "A poll" },
        dao,
        { simulate },
        { isGovernor: true },
      );

      return {
        isUnproven: snapshot.isPastUnproven === true,
        degraded,
        isDraftUnread: draft.isUnread === true && draft.review.class !== "Low",
        isTold: draft.unchecked.join().includes("oldest events may be missing"),
      };
    }

    const WHOLE = { isUnproven: false, degraded: false, isDraftUnread: false, isTold: false };
    const UNPROVEN = { isUnproven: true, isDraftUnread: true, isTold: true };

    it("is proven whole where the endpoint keeps all logs", async () => {
      expect(await judgeOn(await read(0, false))).to.deep.equal(WHOLE);
    });

    it("fixes no class where the endpoint has left out its beginning", async () => {
      for (const fromBlock of [0, 1])
        expect(await judgeOn(await read(fromBlock, true))).to.deep.equal({ ...UNPROVEN, degraded: true });
    });

    it("is taken as whole where the configuration ignores older events", async () => {
      const dao = await read(between, true);

      expect(await judgeOn({ ...dao, config: { ...dao.config, ignoreOlderEvents: true } })).to.deep.equal(
        WHOLE,
      );
    });

    it("gives no Low, but fixes a class, where the operator has chosen a later block", async () => {
      expect(await judgeOn(await read(between, true))).to.deep.equal({ ...UNPROVEN, degraded: false });
    });
  });

for (const kind of SEAT_KINDS)
  describe(`The count of a governor of version ${kind.version}`, () => {
    it("shows a proposal that is missing between two others", async () => {
      const connection = await network.create();
      const dao = await deployExistingDao(connection, kind);
      const read = await openReading(connection, dao, 0);
      for (const text of ["First", "Second", "Third"]) await dao.enact([{ target: PAYEE, data: "0x" }], text);

      const whole = await read(0, false);
      const history = {
        ...whole.history,
        isWhole: false,
        proposals: whole.history.proposals.toSpliced(1, 1),
      };

      expect((await provePast(whole)).json).to.deep.equal({});
      expect((await provePast({ ...whole, history })).json).to.deep.equal({ isPastUnproven: true });
    });
  });
