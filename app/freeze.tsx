import type { LoanState } from "../committee/page/borrower/types.ts";
import type { ProtocolWords, Stop } from "../committee/pool/protocol.ts";

const STOP_NAMES: Readonly<Record<Stop, string>> = {
  "ltv-zero": "closed to new loans",
  frozen: "frozen",
  paused: "paused",
};

export function Freeze({ assets, words }: Pick<LoanState, "assets"> & { readonly words: ProtocolWords }) {
  const stops = (Object.entries(words.stops) as [Stop, string][]).map(([stop, leaves]) => {
    // An LTV of 0 does not concern what is only owed.
    const hit = assets.filter(
      ({ stopped, collateralUsd }) => stopped === stop && (stop !== "ltv-zero" || collateralUsd > 0),
    );
    return { stop, leaves, names: hit.map(({ name }) => name) };
  });
  const isUnknown = assets.some(({ stopped }) => stopped === null);
  return (
    <section class="panel">
      <h3>What a freeze lets you do</h3>
      {stops.length === 0 && <p>Nobody can freeze this market. You can always repay and add collateral.</p>}
      {isUnknown && <p class="doubt">The pool does not say what is stopped now.</p>}
      {stops.length > 0 && !isUnknown && stops.every(({ names }) => names.length === 0) && (
        <p>Nothing stops you from repaying or adding collateral now.</p>
      )}
      {stops.map(({ stop, leaves, names }) => (
        <p key={stop} class={names.length > 0 ? "problem" : ""}>
          <b>
            {names.length > 0
              ? `${names.join(" and ")} ${names.length > 1 ? "are" : "is"} ${STOP_NAMES[stop]} now.`
              : `If an asset is ${STOP_NAMES[stop]}:`}
          </b>{" "}
          {leaves}
        </p>
      ))}
    </section>
  );
}
