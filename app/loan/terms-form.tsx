import { useId, useRef, useState } from "preact/hooks";
import { triggerInWords } from "../format.ts";
import { Status } from "../sending.tsx";
import type { Sending } from "../transaction.ts";
import type { Editing } from "./actions.tsx";
import { CopyBatch } from "./copy-batch.tsx";
import { FormPanel } from "./form-panel.tsx";
import type { Acting } from "./owner-actions.tsx";
import { Costs, Explanation, Gauge, Statements } from "./parts.tsx";
import { protect } from "./protect.ts";
import { HOW_IT_WORKS } from "./protection.ts";
import { planProtection } from "./safe-batch.ts";
import { describeTerms, listPresets, prefillTerms } from "./terms.ts";
import type { Preview, TypedTerms } from "./terms.ts";
import type { OfferView, Verdict } from "./types.ts";

const FIELDS = [
  ["low", "Trigger, calm market"],
  ["high", "Trigger, high risk"],
  ["fee", "Highest fee, %"],
  ["until", "Valid until"],
] as const;

const FOR_WHOM =
  "Protection is for borrowers who are away when prices fall: in a study of past prices they mostly gained by it. Borrowers who watch their loan and have cash to repay it lost by it, because it sells collateral that may rebound.";

/** While the node offers no terms, for example because it is busy, only the fields stay: the preview and the signing wait. */
export function TermsForm(
  props: Acting & Editing & { readonly opened: OfferView; readonly verdict: Verdict },
) {
  const { place, hold, verdict, onEdit } = props;
  const last = useRef(props.opened);
  const offer = (last.current = props.offer ?? last.current);
  const [typed, setTyped] = useState(() => prefillTerms(offer, place.time));

  const { faults, warnings, preview } = describeTerms(typed, offer, place.time);

  return (
    <FormPanel
      title="Choose the terms"
      onClose={() => {
        onEdit(null);
      }}
    >
      <div class="presets" role="group" aria-label="Presets">
        {listPresets(offer.suggested).map(({ name, fields }) => (
          <button
            key={name}
            type="button"
            class="quiet"
            aria-pressed={fields.low === typed.low && fields.high === typed.high && fields.fee === typed.fee}
            onClick={() => {
              setTyped({ ...typed, ...fields });
            }}
          >
            {name}
          </button>
        ))}
      </div>
      <div class="fields">
        {FIELDS.map(([field, label]) => (
          <TermField
            key={field}
            field={field}
            label={label}
            value={typed[field]}
            fault={hold === null ? faults[field] : undefined}
            onType={(value) => {
              setTyped({ ...typed, [field]: value });
            }}
          />
        ))}
      </div>
      {hold !== null && (
        <p class={verdict.tone === "Strict" ? "problem" : "doubt"} role="alert">
          <b>{verdict.sentence}</b> {hold}
        </p>
      )}
      {preview !== null && hold === null && (
        <>
          <p aria-live="polite">{preview.start}</p>
          {preview.gauge !== null && <Gauge {...preview.gauge} />}
          <Costs of={preview.costs} />
        </>
      )}
      {hold === null && <Statements of={warnings} />}
      <Statements of={HOW_IT_WORKS.map((statement) => ({ ...statement, kind: "soft" }))} />
      <Signing {...props} preview={preview} />
    </FormPanel>
  );
}

interface FieldProps {
  readonly field: keyof TypedTerms;
  readonly label: string;
  readonly value: string;
  readonly fault: string | undefined;
  readonly onType: (value: string) => void;
}

function TermField({ field, label, value, fault, onType }: FieldProps) {
  const id = useId();

  return (
    <>
      <label>
        {label}
        <input
          {...(field === "until" ? { type: "date" } : { inputMode: "decimal" })}
          value={value}
          aria-invalid={fault !== undefined}
          aria-describedby={fault === undefined ? undefined : id}
          onInput={(event) => {
            onType(event.currentTarget.value);
          }}
        />
      </label>
      {fault !== undefined && (
        <p id={id} class="problem" role="alert">
          <b>{label}:</b> {fault}
        </p>
      )}
    </>
  );
}

type SigningProps = Acting & Editing & { readonly preview: Preview | null };

function Signing({ preview, hold, place, button, isOwner, news, onEdit }: SigningProps) {
  if (preview === null)
    return (
      <>
        {hold === null && <p>Correct the marked values before you sign.</p>}
        <Status news={news} />
      </>
    );

  const { terms, statements, allowance } = preview;
  const sign = async (sending: Sending): Promise<void> => {
    await protect(place, terms, sending);
    onEdit(null);
  };

  return (
    <>
      <p class="soft">{allowance}</p>
      {!isOwner && (
        <p class="note">
          Only the loan's owner can sign. Connect its wallet, or take the transactions from here.
        </p>
      )}
      {hold === null && button("Sign and protect", sign)}
      <Status news={news} />
      <div>
        <Explanation
          title="When repaying begins"
          statements={hold === null ? statements : [{ text: hold }]}
        />
        <Explanation title="Is it for you?" statements={[{ text: FOR_WHOM }]} />
        <CopyBatch {...place} hold={hold} batch={planProtection(place, terms)}>
          <p class="doubt">
            Nothing checks the loan again when these are executed. Look here first: at a health below{" "}
            {triggerInWords(terms.highTriggerBps)} these terms could sell collateral at once.
          </p>
        </CopyBatch>
      </div>
    </>
  );
}
