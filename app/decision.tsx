// What a card and a proposal's page have in common: all that a voter needs for the decision.
import { CLASSES } from "./standing.ts";
import type { Standing } from "./standing.ts";
import type { BarPart, BarsView } from "./vote-view/bars.ts";
import type { VoteView } from "./vote-view/describe.ts";
import type { Notice } from "./vote-view/notices.ts";

export function Badge({ riskClass, words }: Standing) {
  return (
    <span class={`badge ${riskClass ?? "none"}`}>
      <span aria-hidden="true">{riskClass === null ? "?" : CLASSES[riskClass].shape}</span> {words}
    </span>
  );
}

export const Notices = ({ of }: { readonly of: readonly Notice[] }) => (
  <>
    {of.map(({ text, tone }, i) => (
      <p key={i} class={tone}>
        {text}
      </p>
    ))}
  </>
);

/** The votes that it needs and why, and the votes that it has. */
export function Quorum({ need, delay, withoutGate, alerts, bars, outcome }: VoteView) {
  return (
    <div class="quorum">
      {need !== null && (
        <div class={`need ${need.raisedBy ?? ""}`}>
          <p>
            <b>{need.headline}</b> {need.reason} {delay}
          </p>
          {withoutGate !== null && <strong>{withoutGate}</strong>}
        </div>
      )}
      <Notices of={alerts} />
      {bars !== null && <Bars {...bars} />}
      <p>{outcome}</p>
    </div>
  );
}

const Bar = ({ kind, percent }: BarPart) => <span class={`bar ${kind}`} style={{ width: `${percent}%` }} />;

function Bars({ sides, counted, others, marks, haveLabelsRoom }: BarsView) {
  return (
    <div class="bars">
      <p>
        {sides.map(({ kind, label }) => (
          <b key={kind} class={`vote-side ${kind}`}>
            {label}{" "}
          </b>
        ))}
      </p>
      <div class="track">
        {counted.map(Bar)}
        {marks.map(({ kind, percent }) => (
          <span key={kind} class={`mark ${kind}`} style={{ left: `${percent}%` }} />
        ))}
      </div>
      {others.map((side) => (
        <div key={side.kind} class="track thin">
          <Bar {...side} />
        </div>
      ))}
      <p class={`mark-labels${haveLabelsRoom ? "" : " as-legend"}`}>
        {marks.map(({ kind, label, percent }, i) => (
          <span
            key={kind}
            class={kind}
            style={haveLabelsRoom ? { width: `${percent - (marks[i - 1]?.percent ?? 0)}%` } : {}}
          >
            {label}{" "}
          </span>
        ))}
      </p>
    </div>
  );
}
