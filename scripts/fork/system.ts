// Breakwater on a fork of a real chain: deployed, with the pool's feeds in hand, and ready for its nodes.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { lowerHex } from "../../committee/lib/hex.ts";
import { readJsonFile } from "../../committee/lib/json-file.ts";
import { usedBy } from "../../committee/pool/loan.ts";
import type { PoolBook } from "../../committee/pool/reader.ts";
import { count, several } from "../report/words.ts";
import { keepTalking, say } from "../command-line/terminal.ts";
import { printable } from "../../committee/lib/words.ts";
import { readGateParameters } from "../deploy/schemas/gate.ts";
import { openGate } from "../deploy/targets/gate/open.ts";
import { openDeployment } from "../deploy/targets/pool/open.ts";
import type { OpenDeployment } from "../deploy/targets/pool/open.ts";
import { writeJson } from "../deploy/engine/record.ts";
import { PACE_UNCHECKED } from "../deploy/targets/gate/score-window.ts";
import { readBorrowers } from "../live-pool/borrowers.ts";
import { DevError } from "../local-chain/errors.ts";
import { FORK_TIMEOUT_MS, startFork } from "./chain.ts";
import type { Fork } from "./chain.ts";
import { openDao } from "./dao.ts";
import { deployParameters } from "./deployment.ts";
import type { Deployed } from "./deployment.ts";
import { claimFolder } from "./folder.ts";
import { describeLimits } from "./limits.ts";
import { findLoans, openPool } from "./loans.ts";
import type { BorrowerSearch, ForkPool } from "./loans.ts";
import { ForkMarket } from "./market.ts";
import type { CommitteeSetup } from "./nodes.ts";
import type { ForkOptions } from "./options.ts";
import { SHORTENED_PAST, describeStandIns, findParameters } from "./parameters.ts";
import type { Parameters } from "./parameters.ts";
import { deployByScript } from "./script.ts";
import { Source } from "./source.ts";
import type { SavedAnswers } from "./source.ts";
import { takeOverFeeds } from "./take-over.ts";

const CACHE_FOLDER = ".breakwater/forks";
/** Of each lent asset: a million dollars, with eight decimals. */
const KEEPER_CAPITAL = 10n ** 14n;

export type System = Awaited<ReturnType<typeof openSystem>>;

interface Run {
  readonly folder: string;
  readonly port: number;
  /** With these, the source is not asked. */
  readonly answers?: SavedAnswers | undefined;
  /** Is told what the run rests on, each time that more of it is known. Such a run can be replayed. */
  readonly onInputs?: (source: Source, parameters: Parameters | null) => void;
}

export const countRequests = ({ requests }: Source): string =>
  `${several(requests, "request")} to the source so far.`;

/**
 * Opens the source, makes `folder` anew and the working directory, and runs the action on the deployed system. Rejects as soon
 * as the source fails.
 */
export async function withSystem<Result>(
  options: ForkOptions,
  place: Run,
  action: (system: System) => Promise<Result>,
): Promise<Result> {
  const home = resolve();
  const own = options.parameters ?? options.script;
  if (own !== undefined && resolve(own).startsWith(`${resolve(place.folder)}/`))
    throw new DevError(
      `${own} is in ${place.folder}/, which this command replaces: move it somewhere else first.`,
    );

  if (own !== undefined && !existsSync(own)) throw new DevError(`There is no ${own}: correct its path.`);

  const { answers } = place;
  const search = {
    ...options,
    home,
    listed: readBorrowers(options.borrowers),
    isReplay: answers !== undefined,
  };
  const source =
    answers === undefined
      ? await keepTalking(() => Source.open(options.fork, options.block, resolve(CACHE_FOLDER)))
      : Source.replay(answers);
  say(`Forking chain ${source.chainId} at block ${count(source.block.number)}.`);

  claimFolder(place.folder);
  process.chdir(place.folder);
  place.onInputs?.(source, null);

  const open = (): Promise<System> => openSystem(options, source, search, place);
  const run = async (): Promise<Result> => action(await keepTalking(open, () => countRequests(source)));
  return Promise.race([source.failure, run()]);
}

async function openSystem(options: ForkOptions, source: Source, search: BorrowerSearch, place: Run) {
  const { script } = options;
  const { home } = search;
  if (!search.isReplay)
    for (const line of describeLimits(await source.readLimits(), source.block.number)) say(line);

  const parameters = script === undefined ? await findParameters(options, source, home) : null;
  place.onInputs?.(source, parameters);
  const fork = await startFork(source, place.port, place.onInputs !== undefined);

  say(
    `Deploying ${printable(parameters?.file ?? script ?? "")} on the fork, and granting its roles in the owner's name.`,
  );
  const deployed = await (parameters === null
    ? deployByScript(fork, script ?? "", home)
    : deployParameters(fork, parameters, home));
  const { deployment, plan, gate, notices } = await openDeployed(fork, deployed);
  requireNamed(options, deployed, deployment, gate?.governor);

  const pool = deployment && (await openPool(fork, deployed.recordFile));
  const book = pool && (await findLoans(fork, pool, search));
  if (book !== null && deployment?.breakwater.deleverager) await fundKeeper(fork, book);
  const { market, dropped } = await openMarket(fork, deployed, deployment, pool, options);

  const references = market.assets.flatMap(({ token, references: feeds }) =>
    feeds.length > 0 ? [[token, { feeds: feeds.map(({ address }) => address) }] as const] : [],
  );
  const committee: CommitteeSetup = {
    ...deployed,
    hasPool: deployment !== null,
    references: Object.fromEntries(references),
    borrowers: new Map([...(book?.sources ?? [])].map(([id, { accounts }]) => [id, [...accounts.keys()]])),
  };

  return {
    fork,
    parameters: deployed.parameters,
    parametersFile: deployed.parametersFile,
    recordFile: deployed.recordFile,
    /** Null for a gate alone. */
    deployment,
    /** Null also where Breakwater has no reader of the pool. */
    pool,
    /** Its loans at the fork. */
    book,
    market,
    /** Null unless a DAO's own governor is gated. */
    dao: gate && (await openDao(fork, plan, gate)),
    committee,
    /** All steps by which another than the deployer has granted something. */
    grants:
      deployed.grants ??
      deployment?.plan.steps.filter(
        ({ by, grantsNothing }) => by !== null && by !== deployment.deployer && grantsNothing !== true,
      ) ??
      [],
    /** The assets that cannot be moved or scored, a sentence each. */
    gaps: describeGaps(deployed, deployment, market),
    /** What is doubtful about the loans, and what `check` warns of. */
    warnings: [
      ...(book?.doubts ?? []),
      ...dropped,
      // The source's pace has been checked.
      ...notices.filter((notice) => !notice.endsWith(PACE_UNCHECKED)),
      ...(parameters === null ? [] : describeStandIns(parameters)),
      ...(deployed.isPastShortened === true ? [SHORTENED_PAST] : []),
    ],
  };
}

async function openDeployed({ httpUrl }: Fork, { parameters, parametersFile }: Deployed) {
  if (parameters.isGateAlone) {
    const { plan, canceller, listNotices } = await openGate(readGateParameters(parametersFile), httpUrl);
    return { deployment: null, plan, gate: canceller, notices: await listNotices() };
  }

  const deployment = await openDeployment(parametersFile, httpUrl, undefined, { timeoutMs: FORK_TIMEOUT_MS });
  const notices = [
    ...deployment.notices,
    ...(await deployment.listGateNotices()),
    ...((await deployment.input.protocol.listNotices?.()) ?? []),
  ];

  return { deployment, plan: deployment.plan, gate: deployment.breakwater.canceller, notices };
}

/** A file that is about something else than the options must not pass for their rehearsal. */
function requireNamed(
  options: ForkOptions,
  { parameters }: Deployed,
  deployment: OpenDeployment | null,
  governor?: string,
): void {
  const { address, target } = deployment?.input.protocol ?? {};
  const guarded = { pool: [address, target], governor: [governor] };

  for (const name of ["pool", "governor"] as const) {
    const wanted = options[name];
    if (wanted === undefined || guarded[name].some((one) => one?.toLowerCase() === wanted.toLowerCase()))
      continue;

    throw new DevError(
      `${parameters.file} is not about the ${name} ${wanted}: correct --${name}, or name another file.`,
    );
  }
}

/** The fork cannot move an exchange, so the keeper repays with tokens of its own. */
async function fundKeeper(fork: Fork, { assets, loans }: PoolBook): Promise<void> {
  for (const place of usedBy(loans, ["debt"])) {
    const owed = assets[place];
    if (owed !== undefined && owed.price > 0n)
      await fork.giveTokens(
        owed.asset,
        fork.accounts.keeper.address,
        (KEEPER_CAPITAL * owed.unit) / owed.price,
      );
  }
}

async function openMarket(
  fork: Fork,
  { recordFile }: Deployed,
  deployment: OpenDeployment | null,
  pool: ForkPool | null,
  options: ForkOptions,
) {
  if (deployment === null)
    return { market: new ForkMarket(fork, [], [], null, await fork.now()), dropped: [] };

  say("Taking over the pool's feeds, with their real history.");
  const { market, panel, dropped } = await takeOverFeeds(fork, deployment, pool, options.feed);

  // `config` knows these feeds only for real chains.
  const record = readJsonFile(recordFile).json as { readonly feeds?: object };
  writeJson(recordFile, { ...record, feeds: { ...record.feeds, ...panel } });
  return { market, dropped };
}

function describeGaps(
  { parameters }: Deployed,
  deployment: OpenDeployment | null,
  { assets }: ForkMarket,
): readonly string[] {
  const guarded = new Set(deployment?.breakwater.guarded.map(({ asset }) => lowerHex(asset)));

  return assets.flatMap(({ symbol, token, lever, scored }) => {
    // A draft's note is outdated once the asset's role has been edited.
    const note = (guarded.has(token) ? /^guarded\. (.*)/ : /^left out\. (.*)/).exec(
      parameters.json.notes?.[symbol] ?? "",
    )?.[1];
    const unscored = guarded.has(token) ? "has no score of its price" : "has no policy";

    return [
      ...(scored === null ? [`${symbol} ${unscored}. ${note ?? "The parameters give it none."}`] : []),
      ...(lever === null && guarded.has(token)
        ? [`${symbol} cannot be moved: none of the feeds that were found changes the pool's price of it.`]
        : []),
    ];
  });
}
