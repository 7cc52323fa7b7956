import type { Clearing } from "../committee/page/borrower/types.ts";
import { CopyBatch } from "./copy-batch.tsx";
import { healthInWords, usd, withNames } from "./format.ts";
import { useOwnerActions } from "./owner-actions.tsx";
import type { OwnerProps } from "./owner-actions.tsx";
import { encodeClearing } from "./protect-calls.ts";
import type { Place } from "./protect-calls.ts";
import { clear } from "./protect.ts";
import { planOne } from "./safe-batch.ts";
import { Status } from "./sending.tsx";

const REFUSALS: Readonly<Record<NonNullable<Clearing["refusal"]>, (after: string) => string>> = {
  Paused: () => "Aave refuses that while the asset is paused.",
  LtvZeroFirst: () => "Aave refuses that until the collateral with an LTV of 0 is gone.",
  Liquidatable: () => "The loan could be liquidated without it. Repay or add other collateral first.",
  Due: (after) =>
    `The health would fall to ${after}, which is too near a sale or a liquidation. Repay or add other collateral first.`,
};

interface ClearingsProps extends Place, OwnerProps {
  readonly clearings: readonly Clearing[];
  readonly time: number;
}

/** For each collateral in a keeper's way, the transaction that switches it off. */
export function Clearings({ clearings, ...place }: ClearingsProps) {
  const { news, button } = useOwnerActions(place);
  const shown = place.isBehind
    ? []
    : clearings.filter(({ refusal, isNeeded }) => refusal === null || isNeeded);

  const showClearing = (clearing: Clearing) => {
    const name = withNames(clearing.name, {});
    const what = `Switch ${name} off as collateral`;

    return (
      <div key={clearing.asset} class="clearing">
        <ClearingEffect {...clearing} />
        {clearing.refusal === null && (
          <>
            {button(
              what,
              `${name} is no collateral now.`,
              (sending) => clear(place, clearing, sending),
              "quiet",
            )}
            <CopyBatch {...place} batch={planOne(what, encodeClearing(place, clearing.asset))} />
          </>
        )}
      </div>
    );
  };

  return (
    <>
      {shown.map(showClearing)}
      <Status news={news} />
    </>
  );
}

/** What it does to switch a collateral off, or why that is not offered. */
function ClearingEffect({ name, collateralUsd, isNeeded, health, healthAfter, refusal }: Clearing) {
  const asset = withNames(name, {});
  const after = healthInWords(healthAfter);
  if (refusal !== null)
    return (
      <p>
        {asset} cannot be switched off as collateral here. {REFUSALS[refusal](after)}
      </p>
    );

  const worth = collateralUsd < 0.01 ? "less than USD 0.01" : usd(collateralUsd);

  return (
    <p>
      {isNeeded ? <b>To get {asset} out of the way,</b> : `If you want ${asset} out of the way,`} switch it
      off as collateral. It is worth {worth} and stays yours, but no longer backs the loan: the health{" "}
      {describeLoss(health, healthAfter)}.
    </p>
  );
}

function describeLoss(health: number, healthAfter: number): string {
  const step = [0.001, 0.01].find((bound) => health - healthAfter < bound);

  return step === undefined
    ? `falls from ${healthInWords(health)} to ${healthInWords(healthAfter)}`
    : `falls by less than ${step}`;
}
