// Who has signed the last reports. Signatures are checked against today's keys, because a seat may have changed hands.
import type { Block } from "../../chain/chain-reader.ts";
import type { Member, Roster } from "../../chain/roster.ts";
import { findSnapshotBlock } from "../../chain/rounds.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { findAccepted, readCalldata } from "../../consensus/accepted.ts";
import type { AcceptedReport } from "../../consensus/accepted.ts";
import type { SigningDomain } from "../../consensus/report/observation.ts";
import { signerOf } from "../../consensus/report/verify.ts";
import type { Hex } from "../../lib/hex.ts";

/** A healthy committee needs only the first search, which is short enough for any endpoint. */
const ROUNDS_BACK = [1n, 24n];

interface Search {
  readonly rpc: Rpc;
  readonly domain: SigningDomain;
  readonly signal: AbortSignal;
}

async function listSigners(
  report: AcceptedReport,
  members: readonly Member[],
  { rpc, domain, signal }: Search,
) {
  const { observations = [] } = (await readCalldata(rpc, report, signal)) ?? {};

  return members.filter(({ signer, modelHash }) =>
    observations.some(
      ({ member, r, vs, ...said }) =>
        signerOf({ member, r, vs, observation: { ...report, ...said, modelHash } }, domain) === signer,
    ),
  );
}

/** By signer. A member is left out where the endpoint does not give the reports that would tell. */
export async function readLastRounds(
  { members, roundLength }: Roster,
  head: Block,
  search: Search,
): Promise<ReadonlyMap<Hex, number | "none">> {
  const { rpc, domain, signal } = search;
  const found = new Map<Hex, number | "none">();
  const listMissing = (): Member[] => members.filter(({ signer }) => !found.has(signer));
  let to = head.number;

  try {
    for (const rounds of ROUNDS_BACK) {
      if (listMissing().length === 0) break;

      const start = (head.timestamp / roundLength - rounds) * roundLength;
      const { number: from } = await findSnapshotBlock(rpc, head, start, signal);
      const reports = from > to ? [] : await findAccepted(rpc, domain.oracle, { from, to }, signal);
      to = from - 1n;

      for (const report of reports.toReversed()) {
        if (listMissing().length === 0) break;

        for (const { signer } of await listSigners(report, listMissing(), search))
          found.set(signer, Number(report.round));
      }
    }
  } catch {
    signal.throwIfAborted();
    return found;
  }

  for (const { signer } of listMissing()) found.set(signer, "none");

  return found;
}
