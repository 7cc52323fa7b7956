import type { Offer } from "../committee/page/borrower/types.ts";
import { CopyBatch } from "./copy-batch.tsx";
import { triggerInWords } from "./format.ts";
import { useOwnerActions } from "./owner-actions.tsx";
import type { OwnerProps } from "./owner-actions.tsx";
import { encodeRevocation } from "./protect-calls.ts";
import type { Place } from "./protect-calls.ts";
import { protect, revoke } from "./protect.ts";
import { planOne, planProtection } from "./safe-batch.ts";
import { Status, WalletChoice } from "./sending.tsx";

interface ButtonsProps extends Place, OwnerProps {
  /** Null where none is made. */
  readonly offer: Offer | null;
  readonly hasTerms: boolean;
  readonly time: number;
}

/** Buttons for the owner's wallet, and the same transactions for a Safe or another device. */
export function ProtectButtons({ offer, hasTerms, ...place }: ButtonsProps) {
  const { news, isOwner, button } = useOwnerActions(place);
  if (offer === null && !hasTerms) return <Status news={news} />;

  return (
    <>
      {isOwner ? (
        <WalletChoice />
      ) : (
        <p class="soft">
          Only the loan's owner can change this. Open the page in the browser of its wallet and choose "Use my
          wallet's address", or take the transactions from here.
        </p>
      )}
      <div class="buttons">
        {offer !== null &&
          button(hasTerms ? "Set these new terms" : "Protect this loan", "The terms are set.", (sending) =>
            protect(place, offer, sending),
          )}
        {hasTerms &&
          button(
            "End the protection",
            "The protection has ended.",
            (sending) => revoke(place, sending),
            "quiet",
          )}
      </div>
      <Status news={news} />
      {offer !== null && !place.isBehind && (
        <CopyBatch {...place} batch={planProtection(place, offer, place.time)}>
          <p class="doubt">
            Nothing checks the loan again when these are executed. Look here first: at a health below{" "}
            {triggerInWords(offer.highTriggerBps)} these terms could sell collateral at once.
          </p>
        </CopyBatch>
      )}
      {hasTerms && !place.isBehind && (
        <CopyBatch {...place} batch={planOne("End the protection", encodeRevocation(place))} />
      )}
    </>
  );
}
