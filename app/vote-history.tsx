import type { VoteRecord } from "../committee/page/propose/types.ts";
import type { VoteState } from "../committee/page/types.ts";
import { Fold, Table } from "./chart.tsx";
import { votes as formatVotes, withNames } from "./format.ts";
import { TransactionLink } from "./transaction-link.tsx";
import { SIDES } from "./vote-view/bars.ts";
import type { StepView } from "./vote-view/timeline.ts";
import type { VoterRow, VotersView } from "./vote-view/voters.ts";

export const Timeline = ({
  steps,
  chainId,
}: {
  readonly steps: readonly StepView[];
  readonly chainId: number;
}) => (
  <section class="panel">
    <h2>Timeline</h2>
    <ol class="timeline">
      {steps.map(({ name, when, isDone, txHash }) => (
        <li key={name} class={isDone ? "done" : ""}>
          <span>{name}</span>
          <span class="small soft">{when}</span>
          {txHash !== undefined && <TransactionLink chainId={chainId} txHash={txHash} />}
        </li>
      ))}
    </ol>
  </section>
);

const SHOWN_VOTERS = 5;

export const Voters = ({ rows, note }: VotersView) => (
  <section class="panel voters">
    <h2>Who voted</h2>
    {rows.length > 0 && drawVoters(rows.slice(0, SHOWN_VOTERS))}
    {rows.length > SHOWN_VOTERS && (
      <Fold title={`The next ${rows.length - SHOWN_VOTERS}`}>
        {() => drawVoters(rows.slice(SHOWN_VOTERS))}
      </Fold>
    )}
    <p class="small soft">{note}</p>
  </section>
);

const drawVoters = (rows: readonly VoterRow[]) => (
  <Table
    head={["Voter", "Vote", "Votes"]}
    rows={rows.map(({ address, name, side, votes }) => [
      <span key={address} title={address}>
        {name}
      </span>,
      <span key={side} class={`vote-side ${side}`}>
        {SIDES[side]}
      </span>,
      votes,
    ])}
  />
);

interface ReasonsProps {
  readonly vote: VoteState;
  readonly record: VoteRecord | null;
  readonly hasFailed: boolean;
}

export function Reasons({ vote, record, hasFailed }: ReasonsProps) {
  if (record === null && !hasFailed) return null;

  const { reasons = [], reasonCount = 0, isComplete = false } = record ?? {};
  const draw = (some: VoteRecord["reasons"]) => (
    <ul class="reasons">
      {some.map(({ voter, support, weight, reason }, i) => (
        <li key={i}>
          <p class="small">
            <span title={voter}>{withNames(voter, vote.names)}</span>,{" "}
            <span class={`vote-side ${support ?? ""}`}>{support === null ? "Split" : SIDES[support]}</span>,{" "}
            {formatVotes(BigInt(weight), vote.tally.decimals)} votes
          </p>
          <p class="their-words text">{reason}</p>
        </li>
      ))}
    </ul>
  );

  return (
    <section class="panel">
      <h2>Voters' reasons</h2>
      {reasons.length > 0 && draw(reasons.slice(0, SHOWN_VOTERS))}
      {reasons.length > SHOWN_VOTERS && (
        <Fold title={`The next ${reasons.length - SHOWN_VOTERS}`}>
          {() => draw(reasons.slice(SHOWN_VOTERS))}
        </Fold>
      )}
      {reasonCount > reasons.length && (
        <p class="small soft">Only those of the largest votes are shown, of {reasonCount}.</p>
      )}
      {isComplete && !hasFailed ? (
        reasonCount === 0 && <p class="small soft">No voter has given one.</p>
      ) : (
        <p class="doubt">This node has not read all reasons and transactions of this vote.</p>
      )}
    </section>
  );
}
