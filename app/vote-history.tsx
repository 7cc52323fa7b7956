import { Fold, Table } from "./chart.tsx";
import { SIDES } from "./vote-view/bars.ts";
import type { StepView } from "./vote-view/timeline.ts";
import type { VoterRow, VotersView } from "./vote-view/voters.ts";

export const Timeline = ({ steps }: { readonly steps: readonly StepView[] }) => (
  <section class="panel">
    <h2>Timeline</h2>
    <ol class="timeline">
      {steps.map(({ name, when, isDone }) => (
        <li key={name} class={isDone ? "done" : ""}>
          <span>{name}</span>
          <span class="small soft">{when}</span>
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
