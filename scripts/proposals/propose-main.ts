import { mkdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Wallet, computeAddress } from "ethers";
import type { Provider, SigningKey } from "ethers";
import { io } from "../../committee/lib/command-line/io.ts";
import { callsFor } from "../../committee/proposing/calls.ts";
import type { RawLog } from "../../committee/chain/logs.ts";
import type { Receipt, ReceiptLog } from "../../committee/chain/receipts.ts";
import { systemClock } from "../../committee/lib/clock.ts";
import { readEvent } from "../../committee/proposals/chain/governor-events.ts";
import { historyOf } from "../../committee/proposals/chain/governor-log.ts";
import { assertOutcome, encodeProposal, listCalls } from "../../committee/proposing/new-proposal.ts";
import type { Transaction } from "../../committee/proposing/new-proposal.ts";
import { readProposalFile } from "../../committee/proposing/file/proposal-file.ts";
import type { ProposalFile } from "../../committee/proposing/file/proposal-file.ts";
import { readWishes } from "../../committee/proposing/wishes.ts";
import type { Wishes } from "../../committee/proposing/wishes.ts";
import { hasAcceptedGaps } from "../../committee/proposing/gap-calls.ts";
import { ACCEPTED_GAPS_CREATION } from "../../committee/lib/accepted-gaps.ts";
import { checkPayees } from "../../committee/proposing/fund-calls.ts";
import {
  CONDITION_CREATION,
  CONDITION_MISSING,
  canCreateCondition,
} from "../../committee/proposing/unnamed-values.ts";
import { warnOfOverlaps } from "../../committee/lib/overlaps.ts";
import { addOwnWords } from "../../committee/page/propose/review-new.ts";
import type { Dao } from "../../committee/proposals/chain/dao.ts";
import { reasonOf } from "../../committee/proposals/score.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { RISK_CLASSES } from "../../committee/page/types.ts";
import { openChain } from "../command-line/chain.ts";
import { claimFile } from "../command-line/claim.ts";
import * as sending from "../planning/chain.ts";
import { forSafe } from "../../committee/lib/safe-file.ts";
import { listRiskAdmins } from "./adapters.ts";
import { listOpenSettings } from "./choose.ts";
import { ensureCreate2Factory } from "../planning/create2-factory.ts";
import type { Sender } from "../planning/plan.ts";
import type { ProposeOptions } from "./commands.ts";
import { ReviewError, openReviewer } from "./reviewer.ts";
import type { NewProposal, Review } from "./reviewer.ts";
import { asMarkdown, asText } from "./text.ts";
import { keepTalking, say } from "../command-line/terminal.ts";

/** What marks a file as one that `propose` wrote. */
const MARK = "breakwater propose";

/** A user's own text may mention the command, or quote its files. */
const isOurs = (text: string): boolean =>
  text.startsWith(`<!-- ${MARK} -->`) ||
  (text.startsWith("{") && ["madeBy", "name"].some((key) => text.includes(`"${key}": "${MARK}"`)));
const FILES = ["proposal.md", "calls.json", "safe-transaction-builder.json"] as const;
const CREATION_FILE = "create-condition.json";

function listWaysOut({ condition }: ProposeOptions): string {
  const ofNamed =
    condition === undefined
      ? "Name your ScoreCondition with --condition"
      : `--condition ${condition} is no ScoreCondition of this release, so name another`;

  return `${ofNamed}, or let --send create a TermsCondition.`;
}

export const main = (options: ProposeOptions): Promise<void> => keepTalking(() => proposeFile(options));

type Reviewer = Awaited<ReturnType<typeof openReviewer>>;

interface Asked {
  readonly options: ProposeOptions;
  readonly text: Wishes;
  readonly calls: ProposalFile | undefined;
  readonly key: SigningKey | undefined;
}

async function planProposal({ options, text, calls, key }: Asked, reviewer: Reviewer) {
  const { pool, adapter, configurator, governor, safe } = options;
  const { wishes, description, ...lines } = text;
  const dao = await reviewer.read();
  await checkPayees({ funds: lines.funds, file: calls }, dao.at);

  const plan = await callsFor(wishes, pool && lowerHex(pool), options.condition, dao.at, {
    ...lines,
    file: calls,
    guardian: options.guardian && lowerHex(options.guardian),
    now: dao.block.timestamp,
    executor: dao.timelock ?? dao.config.governor,
    ...(dao.chainId !== undefined && { chainId: dao.chainId }),
    tokens: dao.treasury?.map(({ token, symbol }) => ({ asset: lowerHex(token), name: symbol })) ?? [],
    configurators: configurator === undefined ? [] : [lowerHex(configurator)],
    listAdapters: (found) => (adapter ? Promise.resolve([lowerHex(adapter)]) : listRiskAdmins(found, dao.at)),
    vaults: dao.config.vaults,
  });
  const newProposal = { description, actions: plan.actions, warnings: plan.warnings };

  const proposer = governor && (safe ?? (key && computeAddress(key)));
  const { reverts, lacksOnlyGuards, ...told } = await reviewer.reviewNewProposal(
    newProposal,
    dao,
    proposer ? lowerHex(proposer) : undefined,
  );
  const ofCondition = plan.lacksCondition ? [`${CONDITION_MISSING} ${listWaysOut(options)}`] : [];
  const review = warnOfOverlaps(addOwnWords(told, plan.names, ofCondition), await listOpenSettings(dao));

  return { dao, plan, newProposal, review, reverts, lacksOnlyGuards };
}

/** A proposal that will be sent gets the contract which its calls need to write no old value. */
async function planWithCondition(asked: Asked, reviewer: Reviewer): ReturnType<typeof planProposal> {
  const { options, key } = asked;
  const first = await planProposal(asked, reviewer);
  const mayPass = isAccepted(first.review, options) || first.lacksOnlyGuards;
  const isSent = options.send && key !== undefined && !first.reverts && mayPass;
  if (!isSent || !first.plan.lacksCondition) return first;

  await assertOutcome(first.plan.expected, first.newProposal, first.dao, options.accept !== undefined);
  await withSender(key, options, async (sender, provider) => {
    await ensureCreate2Factory(new Wallet(key, provider));
    await sender.send({ title: "Create a TermsCondition", ...CONDITION_CREATION });
  });
  say("Created the contract that keeps this proposal, and all later ones, from writing an old value.");

  return planProposal(asked, reviewer);
}

/** Without a key, the way out is a file with the transaction that creates the contract. */
async function askForCondition(options: ProposeOptions, dao: Dao, chainId: number): Promise<string> {
  const { out } = options;
  const refusal = `${CONDITION_MISSING} No proposal was written or sent. ${listWaysOut(options)}`;
  if (out === undefined) return refusal;

  if (!(await canCreateCondition(dao.at))) return refusal;

  const path = writeCreation({ title: "Create a TermsCondition", ...CONDITION_CREATION }, options, chainId);

  return `${refusal} Or send the transaction in ${path} from any account, or with Safe's Transaction Builder, and run this again.`;
}

/** Returns the path of the file. */
function writeCreation(
  { title, ...creation }: Readonly<{ title: string; to: Hex; data: Hex }>,
  { out = ".", safe }: ProposeOptions,
  chainId: number,
): string {
  const path = join(out, CREATION_FILE);
  const batch = forSafe([creation], {
    name: MARK,
    description: title,
    safe: safe ?? "",
    chainId,
    now: Date.now(),
  });

  mkdirSync(out, { recursive: true });
  writeFileSync(path, `${JSON.stringify(batch, null, 2)}\n`);
  return path;
}

/** A line that accepts a gap cannot be simulated until its contract exists. */
async function createAcceptedGaps(
  { options, text, key }: Asked,
  reviewer: Reviewer,
  chainId: number,
): Promise<void> {
  if (text.gaps.length === 0 || options.guardian === undefined) return;

  const { at } = await reviewer.read();
  if (await hasAcceptedGaps(at)) return;

  const creation = { title: "Create AcceptedGaps", ...ACCEPTED_GAPS_CREATION };
  if (options.send && key !== undefined) {
    await withSender(key, options, async (sender, provider) => {
      await ensureCreate2Factory(new Wallet(key, provider));
      await sender.send(creation);
    });
    say("Created the contract in which DAOs name the gaps that they accept.");
  } else if (options.out !== undefined && (await canCreateCondition(at)))
    throw new ReviewError(
      `This chain has no AcceptedGaps yet, so no proposal was written. Send the transaction in ${writeCreation(creation, options, chainId)} from any account, and run this again.`,
    );
}

async function proposeFile(options: ProposeOptions): Promise<void> {
  const { file, governor, safe, out, json, pool } = options;
  const text = readWishes(file, options.calls !== undefined);
  const calls = options.calls === undefined ? undefined : readProposalFile(options.calls);
  const outputs = claimOutputs(options);
  const key =
    options.key === undefined ? undefined : await sending.readKey(options.key, options["password-file"]);
  const chain = await openChain(options.rpc, options.multicall);
  try {
    const reviewer = await openReviewer(chain, lowerHex(governor ?? safe ?? ""), {
      ...options,
      pool: pool ? [pool] : [],
    });
    // No file of an earlier run may pass for a part of this one.
    for (const path of outputs) rmSync(path, { force: true });

    const asked = { options, text, calls, key };
    await createAcceptedGaps(asked, reviewer, chain.chainId);

    const { dao, plan, newProposal, review, reverts } = await planWithCondition(asked, reviewer);
    if (!json) io.stdout.write(asText(review));
    if (reverts)
      throw new ReviewError(
        `A call reverts: check the values, and that ${dao.timelock ?? dao.config.governor} is an admin of the pool, or holds the funds. Nothing was written or sent.`,
      );
    await assertOutcome(plan.expected, newProposal, dao, options.accept !== undefined);
    if (plan.lacksCondition && (options.send || out !== undefined)) {
      if (options.send) assertAccepted(review, options);
      throw new ReviewError(await askForCondition(options, dao, chain.chainId));
    }

    const propose = governor === undefined ? null : await encodeProposal(newProposal, dao);
    const files =
      out === undefined
        ? []
        : write(out, { newProposal, review, propose, dao, chainId: chain.chainId, safe });
    const id = options.send && key && propose ? await sendProposal(key, propose, review, options) : null;
    const done = [
      ...files.map((name) => `Wrote ${name}.`),
      id === null ? "Nothing was sent." : `Proposed as ${id}.`,
    ];
    io.stdout.write(
      json ? `${JSON.stringify({ proposalId: id, files, review })}\n` : `\n${done.join("\n")}\n`,
    );
  } finally {
    chain.rpc.close();
  }
}

/** The files that this run may write. Throws if one of them is its input, or somebody else's file. */
function claimOutputs({ out, file, calls }: ProposeOptions): string[] {
  const wayOut = "name another folder with --out";
  const identify = (path: string): string => {
    const found = statSync(path, { throwIfNoEntry: false });
    return found ? `${found.dev} ${found.ino}` : path;
  };
  const inputs = [file, calls ?? file].map(identify);
  const outputs = out === undefined ? [] : [...FILES, CREATION_FILE].map((name) => join(out, name));

  for (const path of outputs) {
    claimFile(path, isOurs, wayOut);
    if (inputs.includes(identify(path)))
      throw new ReviewError(`${path} is an input of this proposal, and would be replaced: ${wayOut}.`);
  }

  return outputs;
}

interface Written {
  readonly newProposal: NewProposal;
  readonly review: Review;
  readonly propose: Transaction | null;
  readonly dao: Dao;
  readonly chainId: number;
  readonly safe: Hex | undefined;
}

function write(folder: string, { newProposal, review, propose, dao, chainId, safe }: Written): string[] {
  const description = newProposal.description ?? "";
  const calls = {
    madeBy: MARK,
    chainId,
    executor: dao.timelock ?? dao.config.governor,
    description,
    calls: listCalls(newProposal),
    ...(propose && { governor: { propose: propose.data } }),
  };
  const batch =
    safe &&
    forSafe(propose ? [propose] : listCalls(newProposal), {
      name: MARK,
      description,
      safe,
      chainId,
      now: Date.now(),
    });
  const texts = [`<!-- ${MARK} -->\n\n${asMarkdown(review)}`, calls, batch];
  mkdirSync(folder, { recursive: true });
  return FILES.flatMap((name, i) => {
    const [path, text] = [join(folder, name), texts[i]];
    if (text === undefined) return [];
    writeFileSync(path, typeof text === "string" ? text : `${JSON.stringify(text, null, 2)}\n`);
    return path;
  });
}

const ERRORS: Readonly<Record<string, string>> = {
  "0xc242ee16": "the key has fewer votes than the governor asks of a proposer; delegate votes to it first",
  "0x31b75e4d": "the same proposal was made before; change its text",
};

const isAccepted = ({ review }: Review, { accept }: ProposeOptions): boolean =>
  RISK_CLASSES.indexOf(review.class) <= RISK_CLASSES.indexOf(accept ?? "Low");

function assertAccepted(vote: Review, options: ProposeOptions): void {
  if (!isAccepted(vote, options))
    throw new ReviewError(
      `The review gives the class ${vote.review.class}, so nothing was sent: correct the file, or add --accept ${vote.review.class}.`,
    );
}

async function withSender(
  key: SigningKey,
  { rpc }: ProposeOptions,
  use: (sender: Sender, provider: Provider) => Promise<void>,
  onMined?: (receipt: Receipt) => void,
): Promise<void> {
  const chain = await sending.openChain(rpc);
  const explain = (data: string): string => ERRORS[data.slice(0, 10)] ?? reasonOf(data as Hex);

  try {
    await use(sending.createSender(key, chain, explain, systemClock, onMined), chain.provider);
  } finally {
    chain.rpc.close();
  }
}

/** Resolves with the proposal's id. */
async function sendProposal(
  key: SigningKey,
  call: Transaction,
  vote: Review,
  options: ProposeOptions,
): Promise<string> {
  assertAccepted(vote, options);

  const logs: ReceiptLog[] = [];
  const send = (sender: Sender): Promise<void> => sender.send({ title: "Propose", ...call });
  await withSender(key, options, send, (receipt) => logs.push(...receipt.logs));

  const own = logs.filter(({ address }) => lowerHex(address) === lowerHex(call.to));
  return String(historyOf(own.map((log) => readEvent(log as ReceiptLog & RawLog))).proposals[0]?.id);
}
