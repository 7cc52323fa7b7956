// POST /api/preview: what a draft would do, by the code of the command `propose`.
import { z } from "zod";
import type { Block } from "../../chain/chain-reader.ts";
import type { PinnedRpc } from "../../chain/rpc.ts";
import { readOptionalViews } from "../../chain/views.ts";
import { callsFor } from "../../drafts/calls.ts";
import { assertOutcome, encodeProposal } from "../../drafts/draft.ts";
import type { Draft } from "../../drafts/draft.ts";
import { parseDraftFile } from "../../drafts/file/draft-file.ts";
import { parseWishes } from "../../drafts/wishes.ts";
import { cometAdapterAbi, stewardAbi } from "../../lib/abi.ts";
import { ReviewError, messageOf } from "../../lib/errors.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { parseJsonFile } from "../../lib/json-file.ts";
import { silentLogger } from "../../lib/logger.ts";
import type { Dao } from "../../proposals/chain/dao.ts";
import { askAt } from "../../proposals/chain/governors/table.ts";
import { createPublished } from "../../proposals/chain/published.ts";
import { createSimulator } from "../../proposals/chain/simulate.ts";
import { BusyError, QueryError } from "../replies.ts";
import { listNamedAssets } from "./choices.ts";
import type { ProposingDeps, VisitedDaos } from "./daos.ts";
import { findRefusal, readNeeds } from "./outlook.ts";
import { listReopened, readStops, warnOfReopening } from "./reopened.ts";
import { addOwnWords, examineDraft } from "./review-draft.ts";
import type { Choices, DraftForm, Preview } from "./types.ts";

/** All visitors together get so many previews at once after a pause, and then one in each spacing. */
const BURST = 10;
const SPACING_MS = 5_000;
const MOST_CHANGES = 40;
/** Checking a file's values is work of the thread that the rounds run on. */
const MOST_FILE_VALUES = 1_000;
/** For the token's logs, which take hundreds of requests on a free plan. */
const POWER_PATIENCE_MS = 8_000;

const address = z.string().regex(/^0x[\da-f]{40}$/i, "must be an address");
const oneLine = z.string().regex(/^[^\r\n]*$/, "must be one line");

const formSchema = z.strictObject({
  governor: address,
  pool: address.optional(),
  title: oneLine.trim().min(1, "is empty: write one"),
  text: z.string(),
  lines: z
    .array(z.unknown())
    .max(MOST_CHANGES, `are more than ${MOST_CHANGES}: split the proposal`)
    .pipe(z.array(oneLine)),
  calls: z
    .string()
    .trim()
    .refine(
      (text) => text.split(",").length <= MOST_FILE_VALUES,
      "are too many for a preview: use the command propose",
    ),
  account: address.optional(),
}) satisfies z.ZodType<DraftForm>;

/** Reads nothing from the chain. */
function parseForm(body: unknown) {
  const { data: form, error } = formSchema.safeParse(body);
  const [issue] = error?.issues ?? [];
  if (form === undefined)
    throw new ReviewError(`The draft's ${issue?.path.join(" ") || "form"} ${issue?.message ?? ""}.`);

  const asText = form.lines.findIndex((line) => /^\s*[#>]/.test(line));
  if (asText !== -1)
    throw new ReviewError(
      `Change ${asText + 1} begins with # or >, which would make it text: take that sign out.`,
    );

  const quoted =
    form.text.trim() === ""
      ? []
      : [
          ...form.text
            .trim()
            .split(/\r\n|\r|\n/)
            .map((line) => `> ${line}`),
          "",
        ];
  const head = [`# ${form.title}`, "", ...quoted];
  const file = form.calls === "" ? undefined : parseDraftFile(parseJsonFile(form.calls, "The file of calls"));
  const wishes = parseWishes(
    [...head, ...form.lines.map((line) => `- ${line}`)].join("\n"),
    (number) => `Change ${number - head.length}`,
    file === undefined ? "The draft" : null,
  );

  return { ...form, ...wishes, file };
}

type Form = ReturnType<typeof parseForm>;

const toQueryError = (error: unknown): QueryError => new QueryError("BAD_QUERY", messageOf(error));

export function createPreviewer(
  daos: VisitedDaos,
  readChoices: () => Promise<Choices>,
): (body: unknown) => Promise<Preview> {
  const { clock } = daos.deps;
  let isBusy = false;
  let nextAt = -Infinity;

  const takeTurn = (): void => {
    const turnAt = Math.max(nextAt, clock.now() - (BURST - 1) * SPACING_MS);
    if (isBusy || turnAt > clock.now())
      throw new BusyError("BUSY", "This node is busy with other previews: try again in a few seconds.");

    nextAt = turnAt + SPACING_MS;
    isBusy = true;
  };

  return async (body) => {
    // A draft that is refused costs work too.
    takeTurn();

    try {
      const form = await Promise.resolve(body)
        .then(parseForm)
        .catch((error: unknown) => {
          throw toQueryError(error);
        });
      daos.find(form.governor);

      const choices = await readChoices();
      return await daos.atHead((block, at) => previewForm(form, choices, daos, block, at));
    } catch (error) {
      throw error instanceof ReviewError ? toQueryError(error) : error;
    } finally {
      isBusy = false;
    }
  };
}

/** A market of Compound v3 does not name its Configurator, but the steward's adapter does. */
async function findConfigurators({ config, listMarketIds }: ProposingDeps, at: PinnedRpc): Promise<Hex[]> {
  const steward = config.hooks?.steward;
  if (steward === undefined) return [];

  const ids = listMarketIds?.() ?? [];
  const policies = await readOptionalViews(
    ids.map((id) => stewardAbi.at(steward).policyOf(id)),
    at,
  );
  const adapters = [...new Set(policies.flatMap((policy) => policy?.adapter ?? []))];
  const found = await readOptionalViews(
    adapters.map((one) => cometAdapterAbi.at(one).configurator()),
    at,
  );

  return found.filter((configurator) => configurator !== null);
}

async function planForm(form: Form, { tokens }: Choices, deps: ProposingDeps, dao: Dao) {
  const { chain, pools = [], proposals } = deps.config;
  const pool =
    form.pool === undefined ? pools[0] : pools.find((one) => one.pool === form.pool?.toLowerCase());
  if (pool === undefined && form.wishes[0] !== undefined)
    throw new ReviewError(
      `${form.wishes[0].place} changes a pool that this node does not follow: use another node's page, or the command propose.`,
    );

  return callsFor(form.wishes, pool?.pool, proposals?.condition, dao.at, {
    funds: form.funds,
    conditions: form.conditions,
    file: form.file,
    executor: dao.timelock ?? dao.config.governor,
    chainId: chain.chainId,
    tokens,
    assets: listNamedAssets(pool),
    configurators: form.wishes.length === 0 ? [] : await findConfigurators(deps, dao.at),
  });
}

async function previewForm(
  form: Form,
  choices: Choices,
  daos: VisitedDaos,
  block: Block,
  at: PinnedRpc,
): Promise<Preview> {
  const { deps } = daos;
  const dao = await daos.readDao(daos.find(form.governor), block, at);
  const { actions, names, expected, warnings } = await planForm(form, choices, deps, dao);
  const draft: Draft = { description: form.description, actions, warnings };

  const sourcify = deps.config.proposals?.sourcify;
  const tools = {
    // A simulator remembers failures, and every draft has the same id.
    simulate: createSimulator(silentLogger, deps.readBook, deps.config.pools),
    published: sourcify === undefined ? undefined : createPublished(sourcify, deps.config.chain.chainId),
  };
  const proposer = form.account === undefined ? undefined : lowerHex(form.account);
  const parties = { proposer, isGovernor: true, patienceMs: POWER_PATIENCE_MS };
  const { reverts, ...told } = await examineDraft(draft, dao, tools, parties);

  const mayReopen = form.wishes.length > 0 || form.file !== undefined;
  const ofPrices = warnOfReopening(
    listReopened(mayReopen ? await readStops(deps, at) : [], told),
    deps.tripwires?.(),
  );
  const { notKnownYet = [], ...vote } = addOwnWords(told, names, ofPrices);

  const encode = async () => {
    if (reverts) throw new ReviewError(describeRevert(dao));

    await assertOutcome(expected, draft, dao, true);
    return { transaction: await encodeProposal(draft, dao), failure: null };
  };
  const { transaction, failure } = await encode().catch((error: unknown) => {
    if (error instanceof ReviewError) return { transaction: null, failure: error.message };
    throw error;
  });

  return {
    block: { number: Number(block.number), time: Number(block.timestamp) },
    vote,
    notKnownYet,
    transaction,
    failure,
    ...(proposer && transaction && { refusal: await findRefusal(transaction, proposer, dao) }),
    needs: await readNeeds(dao),
    hasDates:
      vote.closesAt > Number(block.timestamp) &&
      (await dao.kind.readTerms(dao.config.governor, askAt(at))).length > 0,
  };
}

const describeRevert = ({ timelock, config }: Dao): string =>
  `A call would fail: check the values, and that ${timelock ?? config.governor} is an admin of the pool, or holds the funds.`;
