import { join } from "node:path";
import { LOCAL_CHAINS } from "../../chain/progress.ts";
import { splitSocket } from "../../lib/schema.ts";
import { UPTIME_FEEDS } from "../../scoring/snapshot.ts";
import { MEMBER_FILE, readForm, readMember } from "../keys.ts";
import type { MemberSetup } from "./arguments.ts";
import { readDecided } from "./decided.ts";
import { deploymentSchema } from "./deployment.ts";
import type { Deployment } from "./deployment.ts";
import { mergeConfig } from "./merge.ts";
import { describeKeys, describeOtherChains, keepsLedger, refuseExisting, writeConfig } from "./sections.ts";

/** Blocks to wait before a snapshot, by chain id: docs/reference/node.md, "Home chains". */
const CONFIRMATIONS: Readonly<Partial<Record<number, number>>> = { 1: 1, 137: 2 };

/** A chain for rehearsals makes a block only for a transaction, which is no halt. */
const IDLE_CHAIN = { timing: { stallMs: 86_400_000 } };

/** Writes a member's node.json from the DAO's record. Resolves with what to do next. */
export async function configure(input: MemberSetup): Promise<string> {
  const { deployment: file, rpc: rpcUrls, members, model, keys, out } = input;
  const deployment = readForm(file, deploymentSchema);
  const { signer, gas, address } = readMember(join(keys, MEMBER_FILE));
  refuseExisting(out);

  const { member, sections, notes } = await readDecided({
    deployment,
    file,
    rpcUrls,
    signer,
    members,
    model,
    out,
  });
  const own = describeOwnPart(input, deployment, member, address);
  writeConfig(out, [sections, await describeOtherChains(input)].reduce(mergeConfig, own));

  const advice =
    deployment.members === undefined
      ? `Check it: npx breakwater doctor --config ${out}`
      : `Send gas money to ${gas}, and start the node: npx breakwater --config ${out}`;

  return [`${out} is written.`, ...notes, `${advice}\n`].join("\n");
}

/** What the operator may change, and `--update` keeps. */
function describeOwnPart(
  input: MemberSetup,
  deployment: Deployment,
  member: number,
  reachedAt: string,
): object {
  const { rpc: rpcUrls, page, webhook } = input;
  const { chainId, contracts } = deployment;
  const { host, port } = splitSocket(reachedAt);
  const isLocal = ["127.0.0.1", "localhost"].includes(host);
  const isGate = deployment.members !== undefined;
  const uptimeFeed = UPTIME_FEEDS[chainId];

  return {
    name: `breakwater-${member}`,
    member,
    chain: { chainId, rpcUrls, confirmations: CONFIRMATIONS[chainId] ?? 0 },
    keys: describeKeys(input),
    transport: { listen: `${isLocal ? "127.0.0.1" : "0.0.0.0"}:${port}` },
    // No port is above 65535.
    http: { listen: `127.0.0.1:${port < 65_000 ? port + 100 : port - 100}` },
    ...(page !== undefined && { page: { listen: page } }),
    ...(webhook !== undefined && { alerts: { webhook } }),
    store: `breakwater-${member}.sqlite`,
    ...(isGate && LOCAL_CHAINS.has(chainId) && IDLE_CHAIN),
    ...(!isGate && uptimeFeed !== undefined && { feeds: { sequencer: { feed: uptimeFeed } } }),
    ...("SkillLedger" in contracts && { ledger: { keep: keepsLedger(member) } }),
  };
}
