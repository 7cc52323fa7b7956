import type { LoanAsset, LoanState, PoolOfBorrower } from "../committee/page/borrower/types.ts";

type Stop = Exclude<LoanAsset["stopped"], "none" | null>;

/** What each stop leaves a borrower. */
const STOPS: Readonly<Record<PoolOfBorrower["protocol"], Partial<Record<Stop, string>>>> = {
  aave: {
    "ltv-zero":
      "You can repay and add collateral, but not borrow against that asset. While you owe something, you must withdraw it before any other collateral, unless your eMode still lends against it.",
    frozen:
      "You can repay, withdraw what the loan does not need, and add other collateral. You cannot add or borrow that asset, and must withdraw it before other collateral. Liquidations go on.",
    paused: "You cannot repay, add or withdraw that asset, and it is not liquidated. Interest goes on.",
  },
  comet: {
    frozen: "You can repay and add collateral. You cannot withdraw or borrow anything. Liquidations go on.",
    paused: "You cannot repay or add collateral. Interest goes on.",
  },
  morpho: {},
};
const STOP_NAMES: Readonly<Record<Stop, string>> = {
  "ltv-zero": "closed to new loans",
  frozen: "frozen",
  paused: "paused",
};

export function Freeze({ assets, protocol }: Pick<LoanState, "assets"> & Pick<PoolOfBorrower, "protocol">) {
  const stops = (Object.entries(STOPS[protocol]) as [Stop, string][]).map(([stop, leaves]) => {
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
      {stops.length === 0 && (
        <p>Nobody can freeze a Morpho market. You can always repay and add collateral.</p>
      )}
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
