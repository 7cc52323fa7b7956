import { useId, useRef, useState } from "preact/hooks";
import { Status } from "../sending.tsx";
import type { Sending } from "../transaction.ts";
import { formatAmount, spellAmount } from "./amounts.ts";
import { CopyBatch } from "./copy-batch.tsx";
import { FormPanel } from "./form-panel.tsx";
import { useOwnerButton } from "./owner-actions.tsx";
import type { Owner } from "./owner-actions.tsx";
import { KeyFigure } from "./parts.tsx";
import { REMEDY_NAMES } from "./remedies.ts";
import { checkAmount, describeLimit, listAmounts, previewRemedy } from "./remedy-preview.ts";
import { planPayment, sendPayment } from "./send-remedy.ts";
import type { Payment } from "./send-remedy.ts";
import type { RemediesView, Remedy } from "./types.ts";

interface ButtonsProps extends RemediesView {
  readonly opened: Remedy | null;
  readonly onOpen: (remedy: Remedy) => void;
}

export function RemedyButtons({ offered, refusals, opened, onOpen }: ButtonsProps) {
  const firsts = offered.filter(({ kind }, place) => offered[place - 1]?.kind !== kind);

  return (
    <>
      <div class="buttons">
        {firsts.map((remedy) => (
          <button
            key={remedy.kind}
            type="button"
            class={opened === null ? "" : "quiet"}
            aria-expanded={opened?.kind === remedy.kind}
            onClick={() => {
              onOpen(remedy);
            }}
          >
            {REMEDY_NAMES[remedy.kind]}
          </button>
        ))}
      </div>
      {refusals.length > 0 && <p class="small soft">{refusals.join(" ")}</p>}
    </>
  );
}

interface FormProps extends RemediesView {
  readonly owner: Owner;
  readonly opened: Remedy;
  readonly onClose: () => void;
}

/** While the remedy is not offered, for example because the node is busy, the form keeps its amount and the sending waits. */
export function RemedyForm({ owner, opened, onClose, ...view }: FormProps) {
  const { pool, loan, targetHealth, offered, refusals } = view;
  const sender = useOwnerButton(owner, { closesOnSuccess: true });
  const prefill = (one: Remedy) => ({
    asset: one.asset,
    typed: formatAmount(listAmounts(loan, one, targetHealth)[0]?.units ?? 0n, one.decimals),
  });
  const [{ asset, typed }, setEntry] = useState(() => prefill(opened));

  const choices = offered.filter(({ kind }) => kind === opened.kind);
  const remedy = choices.find((one) => one.asset === asset);
  const units = remedy === undefined ? null : checkAmount(typed, remedy);

  return (
    <FormPanel title={REMEDY_NAMES[opened.kind]} onClose={onClose}>
      <fieldset disabled={sender.isPending}>
        {choices.some((one) => one !== remedy) && (
          <div class="presets" role="group" aria-label="Asset">
            {choices.map((one) => (
              <button
                key={one.asset}
                type="button"
                class="quiet"
                aria-pressed={one === remedy}
                onClick={() => {
                  setEntry(prefill(one));
                }}
              >
                {one.name}
              </button>
            ))}
          </div>
        )}
        <AmountField
          {...view}
          remedy={remedy}
          typed={typed}
          fault={typeof units === "string" && !sender.isPending ? units : null}
          onType={(text) => {
            setEntry({ asset, typed: text });
          }}
        />
      </fieldset>
      {remedy === undefined && !sender.isPending && (
        <p class="doubt" role="alert">
          This has to wait. {refusals.join(" ") || "The loan's figures are not known now."}
        </p>
      )}
      {remedy !== undefined && typeof units === "bigint" ? (
        <Confirmation
          {...view}
          owner={owner}
          sender={sender}
          payment={{ owner: owner.owner, pool, remedy, units }}
          onClose={onClose}
        />
      ) : (
        <Status news={sender.news} />
      )}
    </FormPanel>
  );
}

interface FieldProps extends RemediesView {
  readonly remedy: Remedy | undefined;
  readonly typed: string;
  readonly fault: string | null;
  readonly onType: (text: string) => void;
}

function AmountField({ loan, targetHealth, remedy, typed, fault, onType }: FieldProps) {
  const id = useId();

  return (
    <>
      <label class="amount">
        Amount{remedy !== undefined && ` in ${remedy.name}`}
        <input
          inputMode="decimal"
          autocomplete="off"
          value={typed}
          aria-invalid={fault !== null}
          aria-describedby={id}
          onInput={(event) => {
            onType(event.currentTarget.value);
          }}
        />
      </label>
      <p
        id={id}
        class={fault === null ? "small soft" : "small problem"}
        role={fault === null ? undefined : "alert"}
      >
        {fault ?? (remedy && describeLimit(remedy))}
      </p>
      {remedy !== undefined && (
        <div class="presets" role="group" aria-label="Health to reach">
          {listAmounts(loan, remedy, targetHealth).map(({ name, units }) => (
            <button
              key={name}
              type="button"
              class="quiet"
              aria-pressed={typed === formatAmount(units, remedy.decimals)}
              onClick={() => {
                onType(formatAmount(units, remedy.decimals));
              }}
            >
              {name}
            </button>
          ))}
        </div>
      )}
    </>
  );
}

interface ConfirmationProps extends Omit<FormProps, "opened"> {
  readonly payment: Payment;
  readonly sender: ReturnType<typeof useOwnerButton>;
}

function Confirmation({ loan, targetHealth, owner, payment, sender, onClose }: ConfirmationProps) {
  const { remedy, units } = payment;
  const current = { ...previewRemedy(loan, remedy, units, targetHealth), batch: planPayment(payment) };

  // The node may read the payment before the wallet reports it, and a new preview would then count it twice.
  const shown = useRef(current);
  if (!sender.isPending) shown.current = current;
  const { figures, warning, batch } = shown.current;

  const pay = async (sending: Sending): Promise<string> => {
    await sendPayment(payment, sending);

    const isAll = remedy.kind === "repay" && units > BigInt(remedy.owed);
    const news = `You ${remedy.kind === "repay" ? "repaid" : "added"} ${isAll ? `the ${remedy.name}` : spellAmount(units, remedy)}.`;
    onClose();

    return news;
  };

  return (
    <>
      <div class="figures preview" aria-live="polite">
        {figures.map((figure, place) => (
          <KeyFigure key={place} {...figure} kind="health" />
        ))}
      </div>
      {warning !== null && <p class="problem">{warning}</p>}
      {batch.steps.length > 1 && (
        <ol class="payment-steps small" aria-label="Transactions to confirm">
          {batch.steps.map(({ what }) => (
            <li key={what}>{what}.</li>
          ))}
        </ol>
      )}
      {!sender.isOwner && (
        <p class="note">Connect the wallet of the loan's owner, or take the transactions from here.</p>
      )}
      {sender.isPending ? (
        <p class="note">Keep this form open until the last step is confirmed.</p>
      ) : sender.isBusy ? (
        <p class="note">Another transaction is still open.</p>
      ) : (
        sender.button(batch.name, pay)
      )}
      <Status news={sender.news} />
      {!sender.isBusy && <CopyBatch {...owner} batch={batch} />}
    </>
  );
}
