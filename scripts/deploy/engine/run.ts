// The one loop of every deployment: simulate, show, record, send, wait for finality, and look again.
import type { Signer } from "ethers";
import type { Key } from "../../../committee/lib/keys/keys.ts";
import { print } from "../../command-line/terminal.ts";
import { createSender } from "../../planning/chain.ts";
import { DeployError } from "../../planning/errors.ts";
import { isLocal, readFinalBlock, waitForFinality } from "./finality.ts";
import { ensureCreate2Factory } from "../../planning/create2-factory.ts";
import { KeySigner } from "../../planning/key-signer.ts";
import { carryOut, isSameCall, openSteps } from "../../planning/plan.ts";
import type { Plan, Sender, Step } from "../../planning/plan.ts";
import { describeSimulation, simulate } from "./proposal.ts";
import { readRecordText } from "./record.ts";
import { explainWith } from "./reverts.ts";
import { askParties, showSteps } from "./show.ts";
import type { Target, Work } from "./target.ts";

/** Who sends and pays. */
export interface Account {
  /** Creates the factory on a chain that has none. */
  readonly payer: Signer;
  readonly createSender: (plan: Plan) => Sender;
}

interface Listener<W> {
  /** Gets each new plan before anything of it is recorded or sent, and may refuse it. */
  readonly review?: (work: W) => Promise<void>;
  readonly onSent?: (step: Step) => void;
  readonly tell: (sentence: string) => void;
}

interface Progress<W> {
  readonly work: W;
  /** The open steps, from the first that the account may not send. */
  readonly left: readonly Step[];
  /** These were mined for good, and are still open. Sending them again would only cost gas. */
  readonly ineffective: readonly Step[];
}

export const describeIneffective = ({ title }: Step): string =>
  `"${title}" was mined, but the chain does not show its effect.`;

/** Resolves with whether the chain has kept its newest block. */
async function settle(
  { chain, plan: { provider } }: Work<unknown>,
  tell: (sentence: string) => void,
): Promise<boolean> {
  if (await isLocal(chain)) return true;

  const head = await provider.getBlock("latest");
  if ((await readFinalBlock(chain)) === null) {
    tell(
      "This endpoint names no final block, so the chain may still undo transactions: run this again later.",
    );
    return true;
  }

  tell("Waiting until the chain cannot undo what is mined.");
  await waitForFinality(chain);

  return head !== null && (await provider.getBlock(head.number))?.hash === head.hash;
}

/** An earlier run may have been interrupted while it waited. */
async function hasRecentTransactions({ provider }: Plan, { address }: Sender): Promise<boolean> {
  const final = await provider.getTransactionCount(address, "finalized").catch(() => null);

  return final !== (await provider.getTransactionCount(address));
}

/** Resolves with whether the record has changed, which the next plan then follows. */
async function updateRecord(work: Work<unknown>, deployer: string | undefined): Promise<boolean> {
  const before = readRecordText(work.folder);
  await work.record(deployer);

  return readRecordText(work.folder) !== before;
}

/** Goes as far as the account's rights allow. Each further plan rests on blocks that the chain cannot undo. */
export async function advance<W extends Work<W>>(
  first: W,
  account: Account | undefined,
  { review, onSent, tell }: Listener<W>,
): Promise<Progress<W>> {
  const mined: Step[] = [];
  const isMined = (step: Step): boolean => mined.some((one) => isSameCall(one, step));
  let isSettled = false;

  for (let work = first; ; work = (await work.readAgain?.()) ?? work) {
    if (work.hasNewSuccessors === true && !isSettled) {
      isSettled = await settle(work, tell);
      continue;
    }

    await review?.(work);
    const open = await openSteps(work.steps);
    const ineffective = open.filter(isMined);
    const sender = account?.createSender(work.plan);

    const isRecordDue = sender !== undefined || (work.isRecordDue ?? open.length === 0);
    const hasNewRecord = isRecordDue && (await updateRecord(work, sender?.address));

    if (account !== undefined && open.some(({ kind }) => kind === "creation"))
      await ensureCreate2Factory(account.payer);

    const before = mined.length;
    const unsent = work.steps.filter((step) => !isMined(step));
    const noteSent = (step: Step): void => {
      mined.push(step);
      onSent?.(step);
    };
    const left = sender ? await carryOut(unsent, sender, noteSent) : open;

    if (mined.length > before || (sender && !isSettled && (await hasRecentTransactions(work.plan, sender)))) {
      if (!(await settle(work, tell))) mined.length = 0;
      isSettled = true;
    } else if (!hasNewRecord) return { work, left, ineffective };
  }
}

/** Rejects if one of them fails. */
export async function runSimulations({
  chain,
  plan,
  simulations = [],
}: Pick<Target, "chain" | "plan" | "simulations">): Promise<void> {
  for (const { title, executor, calls, remedy } of simulations) {
    const result = await simulate(calls, executor, chain);
    const sentence = describeSimulation(result, explainWith(plan));

    if (result.outcome === "failed") throw new DeployError(`${title} would fail. ${sentence} ${remedy}`);
    if (result.outcome === "untried") print(sentence);
  }
}

function refuseGaps({ chain }: Target): void {
  const gaps = chain.events?.budget.describeGaps() ?? null;
  if (gaps === null) return;

  throw new DeployError(
    `This plan may lack steps, because only events show who else has a role and what else waits. ${gaps}`,
  );
}

/** Shows the plan, and with a key carries out what that key may. Ends with what others have to do. */
export async function runTarget(first: Target, key: Key | undefined): Promise<void> {
  const { chain } = first;
  const account = key && {
    payer: new KeySigner(key, chain.provider),
    createSender: (plan: Plan) => createSender(key, chain, explainWith(plan)),
  };
  let shownKind: Target["kind"] | undefined;
  let sent = 0;

  const {
    work: target,
    left,
    ineffective,
  } = await advance(first, account, {
    async review(next) {
      await runSimulations(next);
      if (next.kind === shownKind) return;

      shownKind = next.kind;
      await next.introduce?.();
      await showSteps(next, await openSteps(next.steps));
    },
    onSent({ title }) {
      print(`done  ${String(++sent).padStart(3)} ${title}`);
    },
    tell: print,
  });
  if (ineffective[0] !== undefined)
    throw new DeployError(`${describeIneffective(ineffective[0])} Run npx breakwater check.`);

  // Nobody is asked for calls to contracts that are not there yet.
  const isUnsent = key === undefined && left.length > 0;
  const isTooEarly = isUnsent && (target.kind === "first deployment" || left[0]?.by === null);
  const proposals = isTooEarly ? [] : ((await target.listProposals?.(left)) ?? []);
  if (!isTooEarly) await askParties(target, proposals, left, account?.payer.address);

  const { waiting = [] } = target;
  if (isUnsent) print("Nothing was sent. Add --send and --key to carry out what that key may.");
  waiting.forEach(print);
  refuseGaps(target);
  if (left.length + proposals.length + waiting.length === 0) {
    const conclusion = await target.conclude(sent > 0);
    refuseGaps(target);
    print(conclusion);
  }
}
