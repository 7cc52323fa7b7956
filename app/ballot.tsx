import { useState } from "preact/hooks";
import type { VoteState } from "../committee/page/types.ts";
import { votes } from "./format.ts";
import { Copy, Status, useSending } from "./sending.tsx";
import type { ActionView, BallotView } from "./vote-view/action.ts";
import { advance, ballotOf, castVote, listSides, recordExemption, takesReasons } from "./wallet.ts";
import type { Sending, Transaction } from "./transaction.ts";
import type { Support } from "./wallet.ts";

const CHOICES = [
  ["for", "Vote for"],
  ["against", "Vote against"],
  ["abstain", "Abstain"],
] as const satisfies readonly (readonly [Support, string])[];

/** In characters. A node keeps 2,000 bytes of a reason. */
const LONGEST_REASON = 650;

const listChoices = (vote: VoteState): readonly (typeof CHOICES)[number][] =>
  CHOICES.filter(([support]) => listSides(vote).includes(support));

interface ActionProps {
  readonly vote: VoteState;
  readonly chainId: number;
  /** Asks the node for the new state. */
  readonly onDone: () => void;
}

/** Voting, from the click to the count. Without a wallet the transaction can be copied. */
export function Ballot(props: ActionProps & BallotView) {
  if (props.cast === null) return <OpenBallot {...props} />;

  return (
    <section class="panel">
      <h2>Your vote</h2>
      <p role="status">
        <b>{props.status}</b>
      </p>
    </section>
  );
}

function OpenBallot({ vote, chainId, onDone, status, warning }: ActionProps & BallotView) {
  const { news, isBusy, start } = useSending(chainId, "You can vote.");
  const [reason, setReason] = useState("");
  const count = (amount: bigint) => `${votes(amount, vote.tally.decimals)} votes`;
  const cast = (support: Support) => async (sending: Sending) => {
    const counted = await castVote({ ...sending, proposal: vote, support, reason });
    onDone();
    const how = support === "abstain" ? "abstaining" : support;
    return counted === null ? "Your vote is counted." : `Counted: ${count(counted)} ${how}.`;
  };
  return (
    <section class="panel">
      <h2>Your vote</h2>
      {takesReasons(vote) && (
        <label>
          Your reason, if you like. It is public.
          <textarea
            rows={2}
            maxLength={LONGEST_REASON}
            value={reason}
            onInput={(event) => {
              setReason(event.currentTarget.value);
            }}
          />
        </label>
      )}
      <div class="cast">
        <Status news={news} otherwise={status} />
        {start === null ? (
          <button type="button" onClick={() => document.getElementById("transaction")?.scrollIntoView()}>
            How to vote
          </button>
        ) : (
          listChoices(vote).map(([support, name]) => (
            <button
              key={support}
              type="button"
              class={`quiet vote-side ${support}`}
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
      {warning !== null && <p class="problem">{warning}</p>}
      {start === null && (
        <p>
          Reading needs no wallet. To vote, open this page in your wallet's browser or copy the transaction.
        </p>
      )}
      <BallotToCopy vote={vote} chainId={chainId} reason={reason} />
    </section>
  );
}

function BallotToCopy({
  vote,
  chainId,
  reason,
}: Pick<ActionProps, "vote" | "chainId"> & { readonly reason: string }) {
  const [support, setSupport] = useState<Support>("against");
  return (
    <Copy id="transaction" transaction={ballotOf(vote, support, reason)} chainId={chainId}>
      <fieldset>
        <legend>Your vote</legend>
        {listChoices(vote).map(([choice, name]) => (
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

/** Queues, executes, cancels or protects a proposal. Anybody may do it. */
export function Action({ vote, chainId, onDone, ...action }: ActionProps & ActionView) {
  const { heading, text, button, goal, transaction, isPossible } = action;
  const { news, isBusy, start } = useSending(chainId);

  const send = (call: Transaction) => async (sending: Sending) => {
    await (goal === "recorded" ? recordExemption(call, sending) : advance(vote, goal, call, sending));
    onDone();
    if (goal === "recorded") return "One canceller has recorded it.";
    return `It is ${goal === "canceled" ? "cancelled" : goal}.`;
  };

  return (
    <section class="panel execution">
      <h2>{heading}</h2>
      <p>{text}</p>
      {transaction !== null && start !== null && (
        <button
          type="button"
          disabled={isBusy || !isPossible}
          onClick={() => {
            start(send(transaction));
          }}
        >
          {button}
        </button>
      )}
      <Status news={news} />
      {transaction !== null && <Copy transaction={transaction} chainId={chainId} />}
    </section>
  );
}
