// The parameters for the real network: one's own file, or a draft. The fork deploys a copy with its own members.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, renameSync } from "node:fs";
import { join, resolve } from "node:path";
import { getAddress } from "ethers";
import { z } from "zod";
import { readJsonFile } from "../../committee/lib/json-file.ts";
import { modelNames } from "../../committee/scoring/shipped-models.ts";
import { several } from "../report/words.ts";
import { say } from "../command-line/terminal.ts";
import { serveRpc } from "../local-chain/rpc.ts";
import { SHORT_CHAIN_BLOCKS } from "../deploy/targets/gate/open.ts";
import { isGateAlone } from "../deploy/schemas/gate.ts";
import { parseWith } from "../planning/parameters.ts";
import { writeJson } from "../deploy/engine/record.ts";
import { DevError } from "../local-chain/errors.ts";
import { runBreakwater } from "./commands.ts";
import { findOldestLogs } from "./logs.ts";
import type { ForkOptions } from "./options.ts";
import type { Source } from "./source.ts";
import { toRpcSource } from "./views.ts";

const LEAST_MEMBERS = 4;
const MOST_MEMBERS = 31;

/** What the fork itself reads of a file. `deploy` checks the rest. */
const outlineSchema = z.looseObject({
  chainId: z.number(),
  notes: z.record(z.string(), z.string()).optional(),
  reserves: z
    .record(z.string(), z.looseObject({ token: z.string().optional(), secondPrices: z.unknown().optional() }))
    .optional(),
  committee: z.looseObject({
    faults: z.int().min(1).max(10).optional(),
    members: z.array(z.looseObject({ model: z.unknown().optional() })).max(MOST_MEMBERS),
  }),
});

export interface Parameters {
  /** As the user can type it. */
  readonly file: string;
  readonly hash: string;
  /** Of what that is the SHA-256. A script's file does not hold all of its policies. */
  readonly hashed: "file" | "policies";
  readonly json: z.infer<typeof outlineSchema>;
  readonly isGateAlone: boolean;
}

export const hashContent = (content: string | Buffer): string =>
  createHash("sha256").update(content).digest("hex");

/** @param home The folder in which the user called the command. */
export function readParameters(file: string, home: string): Parameters {
  const path = resolve(home, file);
  const source = readJsonFile(path);

  return {
    file,
    hash: hashContent(readFileSync(path)),
    hashed: "file",
    json: parseWith(outlineSchema, () => [], file, source.json, source),
    isGateAlone: isGateAlone(path),
  };
}

/** A draft may have been edited, so a later run takes it as it is. */
export async function findParameters(
  options: ForkOptions,
  source: Source,
  home: string,
): Promise<Parameters> {
  const { pool, governor } = options;
  const names = [
    pool && `pool-${pool.slice(2, 8)}`,
    governor && `gate-${governor.slice(2, 8)}`,
    `chain-${source.chainId}`,
  ];
  const file = options.parameters ?? `${names.filter(Boolean).join("-").toLowerCase()}.json`;

  if (options.parameters === undefined && existsSync(join(home, file)))
    say(`Taking ${file} from an earlier run. Delete it to get a new draft.`);
  else if (options.parameters === undefined) await draft(options, source, join(home, file));

  const parameters = readParameters(file, home);
  const isListed = ({ asset = "", value }: ForkOptions["second"][number]): boolean =>
    Object.entries(parameters.json.reserves ?? {}).some(
      ([symbol, { token = "", secondPrices = {} }]) =>
        [symbol.toLowerCase(), token.toLowerCase()].includes(asset.toLowerCase()) &&
        JSON.stringify(secondPrices).toLowerCase().includes(value.toLowerCase()),
    );

  const lacking = options.second.find((second) => !isListed(second));
  if (lacking !== undefined)
    throw new DevError(
      `${file} lacks the reference price ${lacking.value} of --second: add it to the reserve's "secondPrices", or delete the file to get a new draft.`,
    );

  if (parameters.json.chainId !== source.chainId)
    throw new DevError(
      `${file} is for chain ${parameters.json.chainId}, and the source serves ${source.chainId}: name another --fork, or another file.`,
    );

  return parameters;
}

/** Of what the draft prints. Its advice on the next steps is for a real deployment. */
const WORTH_TELLING = /^(Bad ticks|It leaves out|No rule would see|No DEX pool|No bound)/;

async function draft(
  { pool, governor, feed, second }: ForkOptions,
  source: Source,
  path: string,
): Promise<void> {
  const server = await serveRpc(toRpcSource(source.request.bind(source)), 0);
  const rpc = ["--rpc", `http://127.0.0.1:${server.port}`];
  const readDraft = (file: string) => readJsonFile(file).json as Record<string, object>;

  try {
    say("Drafting the parameters.");
    if (governor !== undefined)
      await runBreakwater([
        "draft",
        ...rpc,
        "--governor",
        getAddress(governor),
        "--out",
        "gate.json",
        "--skip-past",
      ]);
    if (pool === undefined) {
      renameSync("gate.json", path);
      return;
    }

    const settings = Object.entries({ feed, second }).flatMap(([name, given]) =>
      given.flatMap(({ asset = "", value }) => [`--${name}`, `${asset}=${value}`]),
    );
    const words = ["assess", ...rpc, "--pool", pool, "--parameters", "pool.json", ...settings];
    const text = await runBreakwater(words, { showsProgress: true });
    for (const line of text.split("\n")) if (WORTH_TELLING.test(line)) say(line);

    const fromBlock = source.block.number < SHORT_CHAIN_BLOCKS ? 0 : undefined;
    const canceller = governor && { ...readDraft("gate.json")["canceller"], fromBlock };
    writeJson(path, { ...readDraft("pool.json"), canceller });
  } finally {
    await server.close();
  }
}

/** The model of each seat: a name or a folder. One that the file knows only by its hash gets a stand-in. */
export function listModels({ json }: Parameters, home: string): readonly string[] {
  const { members, faults = 1 } = json.committee;
  const shipped = modelNames();

  return Array.from({ length: Math.max(members.length, 3 * faults + 1, LEAST_MEMBERS) }, (_, seat) => {
    const model = members[seat]?.model;
    if (typeof model !== "string") return shipped[seat % shipped.length] ?? "";

    return /[\\/]/.test(model) ? resolve(home, model) : model;
  });
}

/** Says what the fork has replaced in a file that lists members. */
export function describeStandIns({ json }: Parameters): readonly string[] {
  const { members } = json.committee;
  const unnamed = members.filter(({ model }) => model !== undefined && typeof model !== "string").length;
  const ofModels =
    unnamed === 0
      ? ""
      : ` The file has only the hash of ${several(unnamed, "model")}, so Breakwater's own models ran instead.`;

  return members.length === 0
    ? []
    : [`The fork seats its own nodes, so the signers in committee.members were not checked.${ofModels}`];
}

/** Nodes read a governor's events before they score a proposal, and no drill needs more of them than so many requests give. */
const GOVERNOR_REQUESTS = 100;

export const SHORTENED_PAST =
  "The fork's nodes take the governor's recent events for its whole past. Real members read all since canceller.fromBlock, and may give a proposal a worse class.";

/** The same parameters, with which nodes read only the governor's recent events. */
export async function shortenGovernorPast(parameters: Parameters, source: Source): Promise<Parameters> {
  const { data: canceller } = z
    .looseObject({ fromBlock: z.int().optional() })
    .safeParse(parameters.json["canceller"]);
  if (canceller === undefined) return parameters;

  const head = source.block.number;
  const { logSpan } = await source.readLimits();
  const fromBlock = Math.min(
    head,
    Math.max(findOldestLogs(logSpan, head), head - GOVERNOR_REQUESTS * logSpan),
  );
  if (fromBlock <= (canceller.fromBlock ?? 0)) return parameters;

  return { ...parameters, json: { ...parameters.json, canceller: { ...canceller, fromBlock } } };
}

/** The same parameters for the fork's chain and its members. */
export function fitToFork(
  { json, isGateAlone: hasNoModels }: Parameters,
  chainId: number,
  seats: readonly { readonly signer: string; readonly model: string }[],
): object {
  const members = seats.map(({ signer, model }, seat) => ({
    signer,
    ...(!hasNoModels && { model, weightBps: json.committee.members[seat]?.["weightBps"] }),
  }));

  // The fork has no record of another deployment, whose adapters therefore keep their roles there.
  return { ...json, upgrades: undefined, chainId, committee: { ...json.committee, members } };
}
