// Nodes rate a proposal Strict unless they can follow its governor, and a DAO should learn that before it installs a gate.
import { MULTICALL } from "../../committee/chain/multicall.ts";
import type { PinnedRpc, Rpc } from "../../committee/chain/rpc.ts";
import type { GovernorConfig } from "../../committee/config.ts";
import { MULTICALL_CODE } from "../../committee/lib/bytecode.ts";
import { BreakwaterError } from "../../committee/lib/errors.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { readDao } from "../../committee/proposals/chain/dao.ts";
import { foreseeExecution } from "../../committee/proposals/chain/execution.ts";
import { historyOf } from "../../committee/proposals/chain/governor-log.ts";
import { describeDoubt } from "../../committee/proposals/effects/execution.ts";
import type { Execution, ProposalAction } from "../../committee/proposals/snapshot.ts";
import type { Chain } from "./chain.ts";
import type { ExistingDao } from "./existing-dao.ts";

const HARMLESS: ProposalAction = {
  target: "0x000000000000000000000000000000000000dead",
  value: 0n,
  signature: null,
  calldata: "0x",
  encoding: "selector",
  delegatecall: false,
};

const UNTRIED =
  "It could not be tried whether nodes can follow this governor to a proposal's execution. If they cannot, they rate every " +
  "proposal Strict. Try `review` on one of its proposals, with an endpoint that takes state overrides.";

/** The rehearsal needs state overrides anyway, so one more lends the chain Multicall3. */
function lendMulticall(rpc: Rpc): PinnedRpc["reader"] {
  const overrides = { [MULTICALL]: { code: MULTICALL_CODE } };

  return {
    head: (signal) => rpc.head(signal),
    block: (number, signal) => rpc.block(number, signal),
    send: (...request) => rpc.send(...request),
    call: async (to, data, blockHash, signal) =>
      (await rpc.send("eth_call", [{ to, data }, { blockHash }, overrides], signal)) as Hex,
  };
}

async function rehearseDraft({ chainId, rpc }: Chain, { governor, name }: ExistingDao): Promise<Execution> {
  const { signal } = new AbortController();
  const block = await rpc.head(signal);
  const at = { reader: lendMulticall(rpc), multicall: lowerHex(MULTICALL), blockHash: block.hash, signal };

  const config: GovernorConfig = {
    governor: lowerHex(governor),
    name,
    fromBlock: 0,
    treasury: [],
    tokens: [],
    verified: [],
    established: [],
    functions: [],
  };
  // Earlier proposals do not matter here, and nobody needs to search for them.
  const history = { ...historyOf([]), isWhole: true };
  const dao = await readDao({ config, chainId, freshBlocks: 0n, history, block, at });

  return foreseeExecution([HARMLESS], "A harmless draft", dao);
}

/** A sentence if nodes would rate every proposal of the governor Strict, or if that could not be tried. Null if all is well. */
export async function findRehearsalNotice(chain: Chain, dao: ExistingDao): Promise<string | null> {
  try {
    const execution = await rehearseDraft(chain, dao);
    if (execution.verdict === "untried") return UNTRIED;

    const doubt = describeDoubt(execution);
    return doubt && `Nodes would rate every proposal of this governor Strict: even a harmless one ${doubt}.`;
  } catch (error) {
    if (error instanceof BreakwaterError) return UNTRIED;
    throw error;
  }
}
