import type { ShadowState } from "../committee/page/shadow-types.ts";
import { Table } from "./chart.tsx";

/** Errors within this share of each other are told as equal. */
const SAME = 0.01;

function compared({ brierLoss, committeeLoss }: ShadowState["records"][number]): string {
  if (Math.abs(brierLoss - committeeLoss) <= SAME * committeeLoss) return "no better";
  return brierLoss < committeeLoss ? "better" : "worse";
}

/** What the DAO reads before it activates a model. */
export function Candidate({ model, modelHash, inShadow, records }: ShadowState) {
  return (
    <section class="panel">
      <h2>A model on trial: {model}</h2>
      <p>
        {inShadow
          ? "Its forecasts are judged on chain, and count in no score."
          : "It is not in shadow now, so no new forecast of it is judged."}{" "}
        <span class="soft">Its hash begins with {modelHash.slice(0, 18)}.</span>
      </p>
      {records.length === 0 ? (
        <p>None of its forecasts has been judged yet.</p>
      ) : (
        <>
          <div class="scrolls" tabIndex={0} role="region" aria-label="The model on trial">
            <Table
              head={["Judged", "Its error", "Committee's error", "It did"]}
              rows={records.map((one) => [
                `${one.forecasts} of node ${one.member}`,
                one.brierLoss.toFixed(4),
                one.committeeLoss.toFixed(4),
                compared(one),
              ])}
            />
          </div>
          <p class="soft">
            Both errors are of the same events. Each row is one node's word, and a node can leave out bad
            forecasts: compare several rows and their counts. A few weeks cannot tell skill from luck.
          </p>
        </>
      )}
    </section>
  );
}
