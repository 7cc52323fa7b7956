// Gas of the canceller's transactions, with a real committee's score.
import { ZeroAddress } from "ethers";
import { network } from "hardhat";
import { aProposalReport } from "../fixtures/aProposalReport.ts";
import { mineNextRound } from "../fixtures/aReport.ts";
import { CANCELLER_ROLE, deployExistingDao } from "../fixtures/anExistingDao.ts";
import type { DaoKind } from "../fixtures/anExistingDao.ts";
import { deployCanceller } from "../fixtures/deployCanceller.ts";
import { withHash } from "../fixtures/deployGovernance.ts";
import { PROPOSAL_EVENT, deployProposalOracle } from "../fixtures/deployProposalOracle.ts";
import { gasOf } from "./gas-of.ts";

export interface CancellerGas {
  /** In a transaction of its own, although a DAO makes this call within a proposal. */
  readonly activate: number;
  readonly fixRisk: number;
  /** Of a proposal with one call of four bytes. */
  readonly cancel: number;
  /** Of a proposal with one call of 100,000 bytes, none of them zero. */
  readonly cancelLarge: number;
}

export async function measureCancellerGas(version: DaoKind["version"]): Promise<CancellerGas> {
  const kind: DaoKind = { version, clock: "seconds" };
  const connection = await network.create();
  const { ethers, networkHelpers } = connection;
  const { suite, oracle } = await deployProposalOracle(connection);
  const dao = await deployExistingDao(connection, kind);
  const governor = await dao.governor.getAddress();
  const canceller = await deployCanceller(connection, dao, kind, oracle);
  await oracle.register(
    governor,
    PROPOSAL_EVENT.threshold,
    PROPOSAL_EVENT.horizon,
    PROPOSAL_EVENT.referenceFeed,
  );

  const asTimelock = await ethers.getImpersonatedSigner(await dao.timelock.getAddress());
  await networkHelpers.setBalance(asTimelock.address, ethers.parseEther("100"));
  await dao.timelock.connect(asTimelock).grantRole(CANCELLER_ROLE, canceller);
  const activate = await gasOf(canceller.connect(asTimelock).activate());

  const small = await dao.propose([{ target: ZeroAddress, data: "0x12345678" }]);
  await dao.untilVote(small);
  await mineNextRound(ethers, suite);
  const options = { oracle, governor, proposalId: small.id, entry: () => ({ scoreBps: 50_00 }) };
  await oracle.submit(governor, small.id, await aProposalReport(ethers, suite, options));
  const fixRisk = await gasOf(canceller.fixRisk(small.id));

  await dao.voteAndQueue(small, dao.minnow);
  const cancel = await gasOf(canceller.cancel(small.id, ...withHash(small.call)));

  const large = await dao.propose([{ target: ZeroAddress, data: `0x${"ff".repeat(100_000)}` }]);
  await dao.voteAndQueue(large, dao.minnow);
  const cancelLarge = await gasOf(canceller.cancel(large.id, ...withHash(large.call)));

  return { activate, fixRisk, cancel, cancelLarge };
}
