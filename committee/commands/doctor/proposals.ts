import type { PinnedRpc } from "../../chain/rpc.ts";
import type { Config, ProposalsConfig } from "../../config.ts";
import type { GateConfig } from "../../config/gate.ts";
import type { SeatlessConfig } from "../../config/seatless.ts";
import type { Doctor } from "./check.ts";
import { listOutdated } from "../../proposals/chain/canceller.ts";
import { readDao } from "../../proposals/chain/dao.ts";
import type { Dao, DaoInput } from "../../proposals/chain/dao.ts";
import { createGovernorLog } from "../../proposals/chain/governor-log.ts";
import { readTerms } from "../../proposals/chain/reader.ts";
import { governorAbi } from "../../lib/abi.ts";
import { warnOfOutdatedGate } from "../../lib/gate-words.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { askAt, recogniseGovernor } from "../../proposals/chain/governors/table.ts";
import { readOptionalView } from "../../chain/views.ts";

/** Checks what the scoring of proposals rests on: the oracle, its committee, and every governor as the node would read it. */
export async function diagnoseProposals(
  { config, rpc, check }: Doctor<Config | GateConfig>,
  signal: AbortSignal,
): Promise<void> {
  const { proposals, chain } = config;
  if (proposals === undefined) return;
  const head = await rpc.head(signal);
  const at: PinnedRpc = { reader: rpc, multicall: chain.multicall, blockHash: head.hash, signal };
  const freshBlocks = BigInt(proposals.freshBlocks);
  await check("proposals", () => assertFit(config, proposals, at));
  for (const governor of proposals.governors) {
    const describe = async () => {
      const dao = await readGovernor({ config: governor, block: head, at, freshBlocks });
      await assertListens(dao, proposals.oracle);
      return describeGovernor(dao);
    };
    await check(`governor ${governor.name}`, describe);
  }
}

/** The same for a node without a seat, which only watches. */
export async function diagnoseWatch(
  { config, rpc, check }: Pick<Doctor, "rpc" | "check"> & { readonly config: SeatlessConfig },
  signal: AbortSignal,
): Promise<void> {
  const { proposals, chain } = config;
  if (proposals === undefined) return;

  for (const governor of proposals.governors) {
    await check(`governor ${governor.name}`, async () => {
      const block = await rpc.head(signal);
      const at: PinnedRpc = { reader: rpc, multicall: chain.multicall, blockHash: block.hash, signal };

      return describeGovernor(
        await readGovernor({ config: governor, block, at, freshBlocks: BigInt(proposals.freshBlocks) }),
      );
    });
  }
}

async function assertFit(
  { chain }: Config | GateConfig,
  proposals: ProposalsConfig,
  at: PinnedReader,
): Promise<string> {
  const { registered, awaited } = await readTerms(chain, proposals, at);
  const named = proposals.governors.map(({ governor }) => governor);
  const missing = named.filter((governor) => !registered.has(governor) && !awaited.has(governor));
  const waiting =
    awaited.size === 0 ? "" : `, and ${awaited.size} will be once the DAO has activated the canceller`;
  if (missing.length === 0) return `${registered.size} governors are registered${waiting}`;
  throw new Error(
    `${proposals.oracle} takes no reports about ${missing.join(", ")}: have each registered, or take it off "proposals.governors"`,
  );
}

/** A governor without a gate listens to nobody, and its proposals may be scored all the same. */
async function assertListens(
  { config: { governor, canceller: named }, canceller, at }: Dao,
  oracle: Hex,
): Promise<void> {
  if (canceller !== null && named === undefined)
    throw new Error(`${canceller} gates ${governor}: name it as "canceller", or this node cancels nothing`);

  const listensTo = await readOptionalView(governorAbi.at(canceller ?? governor).riskOracle(), at);
  if (typeof listensTo !== "string" || lowerHex(listensTo) === oracle) return;
  throw new Error(
    `new proposals of ${governor} listen to ${lowerHex(listensTo)}, "proposals.oracle" is ${oracle}: correct one of the two`,
  );
}

/** Another voting contract may have a token too, and would then pass for a governor that has no proposals. */
async function assertGovernor(governor: Hex, at: PinnedReader): Promise<void> {
  if ((await recogniseGovernor(governor, askAt(at))) !== null) return;

  throw new Error(
    `${governor} is neither an OpenZeppelin Governor nor a Governor Bravo, so the node would see none of its proposals: correct "proposals.governors"`,
  );
}

async function readGovernor(given: Omit<DaoInput, "history">): Promise<Dao> {
  const { config, block, at } = given;
  await assertGovernor(config.governor, at);

  const history = await createGovernorLog(at.reader, config.governor, BigInt(config.fromBlock)).read(
    block,
    at.signal,
  );

  return readDao({ ...given, history });
}

function describeGovernor({ config, history, token, treasury, canceller, cancellers }: Dao): string {
  const { governor, fromBlock, tokens } = config;
  if (token === null) throw new Error(`${governor} names no token with votes: check "proposals.governors"`);
  if (treasury === null && tokens.length > 0) {
    throw new Error("a token of the treasury, or its feed, does not answer: check its tokens and feeds");
  }
  const usd = treasury?.reduce((sum, { valueUsd }) => sum + valueUsd, 0);
  const worth = usd === undefined ? "no treasury is valued" : `a treasury of ${Math.round(usd)} USD`;
  const gate =
    canceller === null ? `; ${config.canceller ?? ""} does not gate it now` : `; ${canceller} gates it`;
  const faults = listOutdated(cancellers).map((address) => `\nNOTE  ${warnOfOutdatedGate(address)}`);
  return `${history.proposals.length} proposals since block ${fromBlock}, ${worth}${(canceller ?? config.canceller) ? gate : ""}${faults.join("")}`;
}
