import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { computeAddress } from "ethers";
import type { SigningKey } from "ethers";
import { callsFor } from "../../committee/drafts/calls.ts";
import { assertOutcome, encodeProposal, listCalls } from "../../committee/drafts/draft.ts";
import type { Transaction } from "../../committee/drafts/draft.ts";
import { readDraftFile } from "../../committee/drafts/file/draft-file.ts";
import { readWishes } from "../../committee/drafts/wishes.ts";
import { addOwnWords } from "../../committee/page/propose/review-draft.ts";
import type { Dao } from "../../committee/proposals/chain/dao.ts";
import { reasonOf } from "../../committee/proposals/score.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { RISK_CLASSES } from "../../committee/page/types.ts";
import { openChain } from "../command-line/chain.ts";
import { claimFile } from "../command-line/claim.ts";
import * as sending from "../deploy/engine/chain.ts";
import { forSafe } from "../../committee/lib/safe-file.ts";
import type { ProposeOptions } from "./commands.ts";
import { ReviewError, openReviewer } from "./reviewer.ts";
import type { Draft, Review } from "./reviewer.ts";
import { asMarkdown, asText } from "./text.ts";
import { keepTalking } from "../command-line/terminal.ts";

/** What marks a file as one that `propose` wrote. */
const MARK = "breakwater propose";
const FILES = ["proposal.md", "calls.json", "safe-transaction-builder.json"] as const;

export const main = (options: ProposeOptions): Promise<void> => keepTalking(() => proposeFile(options));

async function proposeFile(options: ProposeOptions): Promise<void> {
  const { file, governor, safe, out, json } = options;
  const { wishes, description, ...lines } = readWishes(file, options.calls !== undefined);
  const calls = options.calls === undefined ? undefined : readDraftFile(options.calls);
  for (const name of out === undefined ? [] : FILES)
    claimFile(join(out ?? "", name), (text) => text.includes(MARK), "name another folder with --out");
  const key =
    options.key === undefined ? undefined : await sending.readKey(options.key, options["password-file"]);
  const chain = await openChain(options.rpc, options.multicall);
  try {
    const reviewer = await openReviewer(chain, lowerHex(governor ?? safe ?? ""), options);
    const dao = await reviewer.read();
    const { actions, names, expected, warnings } = await callsFor(
      wishes,
      options.pool && lowerHex(options.pool),
      options.condition,
      dao.at,
      {
        ...lines,
        file: calls,
        executor: dao.timelock ?? dao.config.governor,
        chainId: chain.chainId,
        tokens: dao.treasury?.map(({ token, symbol }) => ({ asset: lowerHex(token), name: symbol })) ?? [],
        configurators: options.configurator === undefined ? [] : [lowerHex(options.configurator)],
      },
    );
    const draft = { description, actions, warnings };
    const proposer = governor && (safe ?? (key && computeAddress(key)));
    const { reverts, ...told } = await reviewer.reviewDraft(
      draft,
      dao,
      proposer ? lowerHex(proposer) : undefined,
    );
    const review = addOwnWords(told, names);
    if (!json) process.stdout.write(asText(review));
    if (reverts)
      throw new ReviewError(
        `A call reverts: check the values, and that ${dao.timelock ?? dao.config.governor} is an admin of the pool, or holds the funds. Nothing was written or sent.`,
      );
    await assertOutcome(expected, draft, dao, options.accept !== undefined);
    const propose = governor === undefined ? null : await encodeProposal(draft, dao);
    const files =
      out === undefined ? [] : write(out, { draft, review, propose, dao, chainId: chain.chainId, safe });
    const id =
      options.send && key && propose ? await send(key, propose, review, options, reviewer.read) : null;
    const done = [
      ...files.map((name) => `Wrote ${name}.`),
      id === null ? "Nothing was sent." : `Proposed as ${id}.`,
    ];
    process.stdout.write(
      json ? `${JSON.stringify({ proposalId: id, files, review })}\n` : `\n${done.join("\n")}\n`,
    );
  } finally {
    chain.rpc.close();
  }
}

interface Written {
  readonly draft: Draft;
  readonly review: Review;
  readonly propose: Transaction | null;
  readonly dao: Dao;
  readonly chainId: number;
  readonly safe: Hex | undefined;
}

function write(folder: string, { draft, review, propose, dao, chainId, safe }: Written): string[] {
  const description = draft.description ?? "";
  const calls = {
    madeBy: MARK,
    chainId,
    executor: dao.timelock ?? dao.config.governor,
    description,
    calls: listCalls(draft),
    ...(propose && { governor: { propose: propose.data } }),
  };
  const batch =
    safe &&
    forSafe(propose ? [propose] : listCalls(draft), {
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

/** Resolves with the proposal's id. */
async function send(
  key: SigningKey,
  call: Transaction,
  { review }: Review,
  options: ProposeOptions,
  read: () => Promise<Dao>,
): Promise<string> {
  if (RISK_CLASSES.indexOf(review.class) > RISK_CLASSES.indexOf(options.accept ?? "Low"))
    throw new ReviewError(
      `The review gives the class ${review.class}, so nothing was sent: correct the file, or add --accept ${review.class}.`,
    );
  const chain = await sending.openChain(options.rpc);
  try {
    const sender = sending.createSender(
      key,
      chain,
      (data) => ERRORS[data.slice(0, 10)] ?? reasonOf(data as Hex),
    );
    await sender.send({ title: "Propose", ...call });
    const { history } = await read();
    return String(history.proposals.findLast(({ proposer }) => proposer === lowerHex(sender.address))?.id);
  } finally {
    chain.rpc.close();
  }
}
