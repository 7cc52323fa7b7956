import { useState } from "preact/hooks";
import type { VoteState } from "../committee/page/types.ts";
import { Fold } from "./chart.tsx";
import { isAddress, votes } from "./format.ts";
import { Copy, Status, WalletChoice, useSending } from "./sending.tsx";
import type { ActionView, BallotView } from "./vote-view/action.ts";
import { advance, ballotOf, castVote, delegate, delegationOf, listSides, recordExemption } from "./wallet.ts";
import type { Sending, Support, Transaction } from "./wallet.ts";

const CHOICES = [
  ["for", "Vote for"],
  ["against", "Vote against"],
  ["abstain", "Abstain"],
] as const satisfies readonly (readonly [Support, string])[];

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
      <WalletChoice />
    </section>
  );
}

function OpenBallot({ vote, chainId, onDone, status, warning }: ActionProps & BallotView) {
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

/** Tokens give no votes until their holder has delegated them, if only to the own address. */
export function Delegation({
  vote: { token, state },
  chainId,
  note,
}: ActionProps & { readonly note: string }) {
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
            {note}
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
      {transaction !== null && [
        <WalletChoice key="wallet" />,
        <Copy key="copy" transaction={transaction} chainId={chainId} />,
      ]}
    </section>
  );
}
