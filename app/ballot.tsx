import { useState } from "preact/hooks";
import { nameCurrency } from "../committee/lib/currency.ts";
import type { VoteState } from "../committee/page/types.ts";
import { Fold } from "./chart.tsx";
import { isFailing } from "./count.ts";
import { isAddress, span, utc, votes, withNames } from "./format.ts";
import { castInWords, useOwnVote } from "./own-vote.ts";
import type { OwnVote } from "./own-vote.ts";
import { Copy, Status, WalletChoice, useSending } from "./sending.tsx";
import { advance, ballotOf, castVote, delegate, delegationOf } from "./wallet.ts";
import type { Sending, Support, Transaction } from "./wallet.ts";

const CHOICES = [
  ["for", "Vote for"],
  ["against", "Vote against"],
  ["abstain", "Abstain"],
] as const satisfies readonly (readonly [Support, string])[];

interface ActionProps {
  readonly vote: VoteState;
  readonly chainId: number;
  /** Asks the node for the new state. */
  readonly onDone: () => void;
}

/** Voting, from the click to the count. Without a wallet the transaction can be copied. */
export function Ballot(props: ActionProps) {
  const { vote, chainId } = props;
  const own = useOwnVote(vote, vote.state === "pending" ? null : chainId);
  if (own?.cast == null) return vote.state === "active" ? <OpenBallot {...props} own={own} /> : null;

  const { power, cast } = own;
  const weight = power === null ? "" : `, with ${votes(power, vote.tally.decimals)} votes`;
  return (
    <section class="panel">
      <h2>Your vote</h2>
      <p role="status">
        <b>{castInWords(cast)}</b>
        {weight}.
      </p>
      <WalletChoice />
    </section>
  );
}

function OpenBallot({ vote, chainId, onDone, own }: ActionProps & { readonly own: OwnVote | null }) {
  const { news, isBusy, start } = useSending(chainId, "You can vote.");
  const count = (amount: bigint) => `${votes(amount, vote.tally.decimals)} votes`;
  const cast = (support: Support) => async (sending: Sending) => {
    const counted = await castVote({ ...sending, proposal: vote, support });
    onDone();
    const how = support === "abstain" ? "abstaining" : support;
    return counted === null ? "Your vote is counted." : `Counted: ${count(counted)} ${how}.`;
  };
  return (
    <section class="panel">
      <h2>Your vote</h2>
      <div class="cast">
        <Status news={news} otherwise={own?.power == null ? "" : `You have ${count(own.power)}.`} />
        {start === null ? (
          <button type="button" onClick={() => document.getElementById("transaction")?.scrollIntoView()}>
            How to vote
          </button>
        ) : (
          CHOICES.map(([support, name]) => (
            <button
              key={support}
              type="button"
              disabled={isBusy}
              onClick={() => {
                start(cast(support));
              }}
            >
              {name}
            </button>
          ))
        )}
      </div>
      {own?.isUnread === true && (
        <p class="problem">The governor does not tell whether you have voted. A second vote would fail.</p>
      )}
      <WalletChoice />
      {start === null && (
        <p>
          Reading needs no wallet. To vote, open this page in your wallet's browser or copy the transaction.
        </p>
      )}
      <BallotToCopy vote={vote} chainId={chainId} />
    </section>
  );
}

function BallotToCopy({ vote, chainId }: Pick<ActionProps, "vote" | "chainId">) {
  const [support, setSupport] = useState<Support>("against");
  return (
    <Copy id="transaction" transaction={ballotOf(vote, support)} chainId={chainId}>
      <fieldset>
        <legend>Your vote</legend>
        {CHOICES.map(([choice, name]) => (
          <label key={choice}>
            <input
              type="radio"
              name="support"
              checked={support === choice}
              onChange={() => {
                setSupport(choice);
              }}
            />{" "}
            {name}
          </label>
        ))}
      </fieldset>
    </Copy>
  );
}

/** Tokens give no votes until their holder has delegated them, if only to the own address. */
export function Delegation({ vote: { token, state }, chainId }: ActionProps) {
  const { news, isBusy, start } = useSending(chainId);
  const [named, setNamed] = useState("");
  if (token == null) return null;
  const isFit = named === "" || isAddress(named);
  const give = async (sending: Sending) =>
    `Your votes are delegated to ${await delegate(token, named || null, sending)}.`;
  return (
    <Fold title="Delegate your votes">
      {() => (
        <section>
          <p>
            Tokens count only once they are delegated, to yourself or to somebody else. They stay yours.{" "}
            {state === "pending"
              ? "Delegate before this vote opens."
              : "It counts for later votes, not for this one."}
          </p>
          <div class="field">
            <label>
              Delegate's address{start !== null && " (empty: yourself)"}
              <input
                value={named}
                spellcheck={false}
                onInput={(event) => {
                  setNamed(event.currentTarget.value.trim());
                }}
              />
            </label>
            {start !== null && (
              <button
                type="button"
                disabled={isBusy || !isFit}
                onClick={() => {
                  start(give);
                }}
              >
                Delegate
              </button>
            )}
          </div>
          {state !== "active" && state !== "succeeded" && state !== "queued" && <WalletChoice />}
          <Status
            news={isFit ? news : null}
            otherwise={isFit ? "" : "An address is 0x and 40 hexadecimal digits."}
          />
          {isAddress(named) && <Copy transaction={delegationOf(token, named)} chainId={chainId} />}
        </section>
      )}
    </Fold>
  );
}

/** Why a proposal cannot be executed now; null where nothing is known against it. */
function hindranceOf({ executableAt, conditions = [], names }: VoteState, now: number): string | null {
  if (executableAt != null && executableAt > now)
    return `It can be executed in ${span(executableAt - now)} (${utc(executableAt)}).`;
  const failing = conditions.find((condition) => isFailing(condition) && condition.fault === undefined);
  return failing
    ? withNames(`It cannot be executed while its condition on ${failing.marketId} fails.`, names)
    : null;
}

/** What is left to do once a vote has passed. Anybody may do it. */
export function Execution({ vote, chainId, now, onDone }: ActionProps & { readonly now: number }) {
  const { news, isBusy, start } = useSending(chainId);
  const { steps, state, governor: to } = vote;
  if (steps == null || (state !== "succeeded" && state !== "queued")) return null;
  const queue = state === "succeeded" ? steps.queue : null;
  const wei = queue === null ? BigInt(steps.value) : 0n;
  const transaction = { to, data: queue ?? steps.execute, value: `0x${wei.toString(16)}` };
  const hindrance = queue === null ? hindranceOf(vote, now) : null;
  const go = async (sending: Sending) => {
    const goal = queue === null ? "executed" : "queued";
    await advance(vote, goal, transaction, sending);
    onDone();
    return `It is ${goal}.`;
  };
  return (
    <section class="panel execution">
      <h2>Carry it out</h2>
      <p>
        {hindrance ??
          (queue === null
            ? "Anybody may execute it now."
            : "Anybody may queue it now. That begins the wait before its execution.")}
        {wei > 0n && ` Whoever executes it sends ${Number(wei) / 1e18} ${nameCurrency(chainId)} with it.`}
      </p>
      {start !== null && (
        <button
          type="button"
          disabled={isBusy || hindrance !== null}
          onClick={() => {
            start(go);
          }}
        >
          {queue === null ? "Execute" : "Queue"}
        </button>
      )}
      <Status news={news} />
      <WalletChoice />
      <Copy transaction={transaction} chainId={chainId} />
    </section>
  );
}

/** Stands in the place of the execution where a proposal has missed its raised quorum. */
export function Cancellation({ vote, chainId, onDone }: ActionProps) {
  const { news, isBusy, start } = useSending(chainId);
  const { cancel, state, executableAt } = vote;
  const transaction =
    state === "queued" && cancel?.data != null ? { to: cancel.to, data: cancel.data, value: "0x0" } : null;
  const deadline = executableAt == null ? "" : ` From ${utc(executableAt)}, anybody can execute it instead.`;

  const cancelIt = (call: Transaction) => async (sending: Sending) => {
    await advance(vote, "canceled", call, sending);
    onDone();
    return "It is cancelled.";
  };

  return (
    <section class="panel execution">
      <h2>Cancel it</h2>
      <p>
        It missed its raised quorum, so anybody may cancel it{" "}
        {state === "queued" ? "now" : "once it is queued"}.{deadline}
      </p>
      {transaction !== null && start !== null && (
        <button
          type="button"
          disabled={isBusy}
          onClick={() => {
            start(cancelIt(transaction));
          }}
        >
          Cancel the proposal
        </button>
      )}
      <Status news={news} />
      {transaction !== null && [
        <WalletChoice key="wallet" />,
        <Copy key="copy" transaction={transaction} chainId={chainId} />,
      ]}
    </section>
  );
}
