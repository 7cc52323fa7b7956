import { join } from "node:path";
import { z } from "zod";
import { hasSeat, loadConfig } from "../../config.ts";
import type { NodeConfig } from "../../config.ts";
import { migrateConfig } from "../../config/migrate.ts";
import { openKey } from "../../chain/open-key.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { readJsonFile } from "../../lib/json-file.ts";
import { addressOfKey } from "../../lib/keys/keys.ts";
import { MEMBER_FILE, readForm, readMember, refuse } from "../keys.ts";
import type { UpdateSetup } from "./arguments.ts";
import { readDecided } from "./decided.ts";
import type { Decided } from "./decided.ts";
import { deploymentSchema } from "./deployment.ts";
import type { Deployment } from "./deployment.ts";
import { forgetDecided, keepOwnRules } from "./forget.ts";
import { listDifferences, mergeConfig } from "./merge.ts";
import { decideSeatless } from "./seatless.ts";
import { describeKeys, describeOtherChains, keepsLedger, replaceConfig } from "./sections.ts";

/** Takes what the DAO decides from a new record, and keeps the operator's part of node.json. Resolves with the difference. */
export async function updateConfig(input: UpdateSetup): Promise<string> {
  const { out } = input;
  const config = loadConfig(out);
  const before = migrateConfig(readJsonFile(out).json) as object;
  const deployment = readForm(input.deployment, deploymentSchema);
  refuseOtherDeployment(input, config, deployment);

  const { sections, notes } = await decide(input, config, deployment);
  // A keeper trusts its deleverager with its own money.
  const kept = hasKeeper(config) ? { deleverager: { address: config.deleverager?.address } } : {};
  const parts = [forgetDecided(config, deployment), sections, kept, keepOwnRules(config, before, deployment)];
  const given = [await describeOtherChains(input), describeGiven(input, config)];
  const after = [...parts, ...given].reduce(mergeConfig, before);

  const differences = listDifferences(before, after);
  if (differences.length === 0) return [...notes, `${out} is up to date.\n`].join("\n");

  const copy = replaceConfig(out, after);
  const advice = `${out} is updated, and ${copy} is as it was. Restart the node to use it.\n`;

  return [
    ...differences,
    ...notes,
    ...noteLostSources(differences),
    ...noteDeleverager(config, deployment),
    advice,
  ].join("\n");
}

function refuseOtherDeployment(
  { out, deployment: file }: UpdateSetup,
  config: NodeConfig,
  record: Deployment,
): void {
  if (record.chainId !== config.chain.chainId)
    refuse(
      `${file} is of chain ${record.chainId}, and ${out} of ${config.chain.chainId}: name the record of this node's deployment.`,
    );

  if ("member" in config && record.contracts["Committee"]?.address !== config.chain.committee)
    refuse(
      `${file} has another committee than ${out}: a new deployment needs a new node.json, so leave --update away.`,
    );
}

async function decide(
  input: UpdateSetup,
  config: NodeConfig,
  deployment: Deployment,
): Promise<Omit<Decided, "member">> {
  const { deployment: file, rpc: rpcUrls = config.chain.rpcUrls, keys, members, model, out } = input;

  if (!("member" in config)) {
    if (keys !== undefined || model !== undefined || members.length > 0)
      refuse(
        `${out} has no seat, so it takes no --keys, --model or member.json. For a seat, write a new node.json.`,
      );

    return { sections: await decideSeatless({ deployment: file, rpc: rpcUrls }), notes: [] };
  }

  const signer = keys === undefined ? await readSigner(config) : readMember(join(keys, MEMBER_FILE)).signer;
  const former = hasSeat(config) ? { model: config.model, panel: config.feeds.panel } : undefined;
  const { peers } = config.transport;
  const { member, sections, notes } = await readDecided({
    deployment,
    file,
    rpcUrls,
    signer,
    members,
    model,
    out,
    former,
    peers,
  });

  const hasNewLedger =
    hasSeat(config) && config.ledger === undefined && "SkillLedger" in deployment.contracts;

  return {
    sections: hasNewLedger
      ? { ...sections, ledger: { ...sections.ledger, keep: keepsLedger(member) } }
      : sections,
    notes,
  };
}

/** A keystore tells its address without its password, which only the service may have. */
async function readSigner(config: Extract<NodeConfig, { member: number }>): Promise<Hex> {
  const { report } = config.keys;
  if (!report.startsWith("keystore://")) return addressOfKey(await openKey("report key", report, config));

  const { address } = readForm(report.slice("keystore://".length), z.object({ address: z.string() }));

  return lowerHex(`0x${address.replace(/^0x/, "")}`);
}

function noteLostSources(differences: readonly string[]): string[] {
  const pathOf = (line: string): string => line.slice(2).split(": ")[0] ?? "";
  const isLost = (line: string): boolean =>
    line.startsWith("- tripwires.") && differences.filter((one) => pathOf(one) === pathOf(line)).length === 1;

  return differences.some(isLost)
    ? [
        "Warning: the tripwires lose sources or rules that the record does not have. If you wrote them, ask the DAO to add them to its parameters.",
      ]
    : [];
}

const hasKeeper = ({ deleverager }: NodeConfig): boolean => deleverager?.keeper !== undefined;

function noteDeleverager(config: NodeConfig, { contracts }: Deployment): string[] {
  const recorded = contracts["Deleverager"]?.address;

  return hasKeeper(config) && recorded !== undefined && recorded !== config.deleverager?.address
    ? [
        `The keeper stays with its deleverager. Review the DAO's ${recorded}, and name it in "deleverager.address".`,
      ]
    : [];
}

function describeGiven(input: UpdateSetup, config: NodeConfig): object {
  const { rpc, keys, page, webhook } = input;
  const alerts = config.tripwires?.webhook === undefined ? "alerts" : "tripwires";

  return {
    ...(rpc && { chain: { rpcUrls: rpc } }),
    ...((keys ?? input.passwordFile) !== undefined && { keys: describeKeys(input) }),
    ...(page && { page: { listen: page } }),
    ...(webhook && { [alerts]: { webhook } }),
  };
}
