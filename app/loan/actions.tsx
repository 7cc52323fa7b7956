import { Status } from "../sending.tsx";
import { CopyBatch } from "./copy-batch.tsx";
import { useOwnerButton } from "./owner-actions.tsx";
import type { Acting } from "./owner-actions.tsx";
import { Explanation, Statements } from "./parts.tsx";
import { encodeClearing, encodeRevocation } from "./protect-calls.ts";
import { clear, revoke } from "./protect.ts";
import { planOne } from "./safe-batch.ts";
import type { ClearingView, OfferView } from "./types.ts";

export interface Editing {
  /** Opens the form for terms on an offer, or closes it. */
  readonly onEdit: (offer: OfferView | null) => void;
}

interface ButtonsProps extends Acting, Editing {
  readonly isEditing: boolean;
  /** Repaying comes first then, and `Ending` stands apart. */
  readonly isAtRisk?: boolean;
}

export function ProtectionButtons(props: ButtonsProps) {
  const { place, offer, button, news, isEditing, isAtRisk = false, onEdit } = props;
  const canEnd = props.canEnd && !isAtRisk;

  return (
    <>
      <div class="buttons">
        {offer !== null && (
          <button
            type="button"
            class={offer.isNeeded && !isEditing && !isAtRisk ? "" : "quiet"}
            aria-expanded={isEditing}
            onClick={() => {
              onEdit(isEditing ? null : offer);
            }}
          >
            {offer.button}
          </button>
        )}
        {canEnd && button("End the protection", (sending) => revoke(place, sending), "quiet")}
      </div>
      {!isEditing && <Status news={news} />}
    </>
  );
}

/** For a loan at risk, whose owner must not take this for the remedy. */
export function Ending({ canEnd, place }: Acting) {
  const { isOwner, button, news } = useOwnerButton(place);
  if (!canEnd || !isOwner) return null;

  return (
    <section class="ending small">
      {button("End the protection", (sending) => revoke(place, sending), "quiet")}
      <Status news={news} />
    </section>
  );
}

export const EndBatch = ({ canEnd, place }: Acting) =>
  canEnd ? <CopyBatch {...place} batch={planOne("End the protection", encodeRevocation(place))} /> : null;

/** The urgent ones stay in sight, and the others are folded away. */
export function Clearings({ isUrgent, ...acting }: Acting & { readonly isUrgent: boolean }) {
  const shown = acting.clearings
    .filter((view) => view.isUrgent === isUrgent)
    .map((view) => <OneClearing key={view.clearing.asset} {...acting} view={view} />);
  if (shown.length === 0) return null;

  return isUrgent ? (
    <section class="panel">{shown}</section>
  ) : (
    <Explanation title="Switch a collateral off" statements={[]}>
      {shown}
    </Explanation>
  );
}

function OneClearing({
  view: { clearing, name, effect },
  place,
  button,
}: Acting & { readonly view: ClearingView }) {
  const what = `Switch ${name} off as collateral`;

  return (
    <div class="clearing">
      <Statements of={[effect]} />
      {clearing.refusal === null && (
        <>
          {button(what, (sending) => clear(place, clearing, sending), "quiet")}
          <CopyBatch {...place} batch={planOne(what, encodeClearing(place, clearing.asset))} />
        </>
      )}
    </div>
  );
}
