// Proposes, votes and waits in a forked DAO, on any kind of governor that the gate fits.
import { dataSlice, id as hashOfText, toQuantity } from "ethers";
import { cancellerAbi, governorAbi } from "../../committee/lib/abi.ts";
import { Abi } from "../../committee/lib/calls.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { VOTE_STATES } from "../../committee/page/types.ts";
import { bravoAbi, dialectAbi } from "../../committee/proposals/chain/dialects.ts";
import { creationCode, readArtifact } from "../deploy/artifacts.ts";
import type { Cancelling } from "../deploy/core.ts";
import { readExistingDao } from "../deploy/existing-dao.ts";
import type { Plan } from "../deploy/plan.ts";
import { BLOCK_S } from "./chain.ts";
import type { Fork, Transaction } from "./chain.ts";

const VOTING = new Abi([
  "function castVote(uint256 id, uint8 support)",
  "function proposalSnapshot(uint256 id) view returns (uint256)",
  "function proposalThreshold() view returns (uint256)",
]);
const VENUS = new Abi([
  "function proposalConfigs(uint256 proposalType) view returns (uint256, uint256, uint256 threshold)",
  "function proposals(uint256 id) view returns (uint256, address, uint256 eta, uint256 opensAfter, uint256 closesAfter)",
  "function propose(address[] targets, uint256[] values, string[] signatures, bytes[] calldatas, string description, uint8 proposalType)",
]);
const NORMAL_TYPE = 0;
const FOR = 1;

export interface Proposal {
  readonly id: bigint;
  readonly queue: Transaction;
  readonly execute: Transaction;
  /** Asks the canceller to cancel it. */
  readonly cancel: Transaction;
}

export type ForkDao = Awaited<ReturnType<typeof openDao>>;

/** Gives the visitor exactly the normal quorum, and two other accounts enough votes to propose. */
export async function openDao(fork: Fork, plan: Plan, gate: Cancelling) {
  const { governor, timelock } = gate;
  const { kind, unit, now } = await readExistingDao(plan, governor);
  const isVenus = kind === "venus";
  const { visitor, attacker, delegate } = fork.accounts;

  const votesAt = await fork.view(
    isVenus ? dialectAbi.at(governor).xvsVault() : governorAbi.at(governor).token(),
  );
  const quorum = await fork.view(
    isVenus ? bravoAbi.at(governor).quorumVotes() : governorAbi.at(governor).quorum(now - 1n),
  );
  const threshold = isVenus
    ? (await fork.view(VENUS.at(governor).proposalConfigs(NORMAL_TYPE))).threshold
    : ((await fork.tryView(VOTING.at(governor).proposalThreshold())) ?? 0n);
  await lendVotes(fork, votesAt, [
    visitor.address,
    quorum + 1n,
    [attacker.address, delegate.address],
    threshold + 1n,
  ]);

  const canceller = plan.at("RiskCanceller", gate.address);
  return {
    gate,
    kind,
    quorum,
    canceller,
    countsBlocks: unit !== "seconds",
    roundLength: Number(await plan.at("ProposalOracle", gate.oracle).roundLength()),
    token: isVenus ? await fork.view(dialectAbi.at(votesAt).xvsAddress()) : votesAt,
    timelock,

    async propose(proposer: string, calls: readonly Transaction[], text: string): Promise<Proposal> {
      const targets = calls.map(({ target }) => target);
      const values = calls.map(({ value = 0n }) => value);
      const datas = calls.map(({ data }) => data);
      const call = isVenus
        ? VENUS.at(governor).propose(
            targets,
            values,
            calls.map(() => ""),
            datas,
            text,
            NORMAL_TYPE,
          )
        : governorAbi.at(governor).propose(targets, values, datas, text);

      const answer = await fork.tryCall(proposer, call);
      await fork.sendAs(proposer, call);
      const id = BigInt(answer ?? 0);
      const whole = [targets, values, datas, hashOfText(text)] as const;
      const cancel = cancellerAbi.at(gate.address).cancel(id, ...whole);
      if (isVenus)
        return {
          id,
          cancel,
          queue: bravoAbi.at(governor).queue(id),
          execute: bravoAbi.at(governor).execute(id),
        };

      return {
        id,
        cancel,
        queue: governorAbi.at(governor).queue(...whole),
        execute: governorAbi.at(governor).execute(...whole),
      };
    },

    voteFor: (id: bigint): Promise<string> =>
      fork.sendAs(visitor.address, VOTING.at(governor).castVote(id, FOR)),

    readState: async (id: bigint) => VOTE_STATES[Number(await fork.view(governorAbi.at(governor).state(id)))],

    /** The first two are in the governor's clock. `eta` is in unix seconds, and 0 until the proposal is queued. */
    async readStages(id: bigint): Promise<Readonly<Record<"opensAfter" | "closesAfter" | "eta", bigint>>> {
      if (isVenus) return fork.view(VENUS.at(governor).proposals(id));

      return {
        opensAfter: await fork.view(VOTING.at(governor).proposalSnapshot(id)),
        closesAfter: await fork.view(governorAbi.at(governor).proposalDeadline(id)),
        eta: await fork.view(governorAbi.at(governor).proposalEta(id)),
      };
    },

    /**
     * Mines the blocks up to a point of the governor's clock, a second apart. Resolves with the time that must still be reached.
     * A clock in seconds needs them too, because some rules look back a number of blocks.
     */
    async approach(timepoint: bigint): Promise<number> {
      const blocks =
        unit === "seconds"
          ? (timepoint - BigInt(await fork.now())) / BigInt(BLOCK_S)
          : timepoint - BigInt((await fork.request("eth_blockNumber")) as string);
      if (blocks > 0n) await fork.request("hardhat_mine", toQuantity(blocks), "0x1");

      return unit === "seconds" ? Number(timepoint) : fork.now();
    },
  };
}

async function lendVotes(fork: Fork, token: string, holdings: readonly unknown[]): Promise<void> {
  const original = lowerHex(dataSlice(hashOfText(`The code of ${token}`), 12));
  const creation = creationCode(readArtifact("LentVotes"), [original, ...holdings], new Map());

  fork.forget(original);
  await fork.request("hardhat_setCode", original, await fork.request("eth_getCode", token, "latest"));
  await fork.request("hardhat_setCode", token, await fork.request("eth_call", { data: creation }, "latest"));
}
