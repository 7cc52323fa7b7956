import { useState } from "preact/hooks";
import { AssetMark } from "../asset-mark.tsx";
import { Clearings, EndBatch, ProtectionButtons } from "./actions.tsx";
import { useOwnerActions } from "./owner-actions.tsx";
import type { Owner } from "./owner-actions.tsx";
import { Explanation, Gauge, Statements } from "./parts.tsx";
import { TermsForm } from "./terms-form.tsx";
import type {
  ChanceView,
  EmptyPoolView,
  Figure,
  Holding,
  LoanView,
  LoansView,
  OfferView,
  ProtectionView,
} from "./types.ts";

interface Owned {
  /** Null in a run, which has no chain. */
  readonly owner: Owner | null;
}

export const LoanList = ({ warnings, loans, emptyPools, asOf, owner }: LoansView & Owned) => (
  <>
    <Statements of={warnings} />
    {loans.map(({ key, ...loan }) => (
      <Loan key={key} {...loan} owner={owner} />
    ))}
    {emptyPools.map(({ key, ...pool }) => (
      <EmptyPool key={key} {...pool} owner={owner} />
    ))}
    <p class="small soft">{asOf}</p>
  </>
);

function Loan({ owner, ...loan }: Omit<LoanView, "key"> & Owned) {
  const { verdict, protection, referenceHealth, gauge } = loan;
  const acting = useOwnerActions(owner, protection);
  const [opened, setOpened] = useState<OfferView | null>(null);

  return (
    <article class="loan">
      <div>
        <section class={`summary ${verdict.tone}${loan.isOutdated ? " outdated" : ""}`}>
          <h2 aria-live="polite" tabIndex={-1}>
            {verdict.sentence}
          </h2>
          <div class="figures">
            {referenceHealth !== null && <KeyFigure {...referenceHealth} kind="reference" />}
            <KeyFigure {...loan.health} kind={referenceHealth === null ? "health" : ""} />
            <KeyFigure {...loan.liquidationPrice} kind="" />
          </div>
          {gauge !== null && <Gauge {...gauge} />}
          <Protection {...protection} />
          <p class="advice">
            <b>What to do:</b> {loan.advice}
          </p>
          {acting !== null && (
            <ProtectionButtons {...acting} isEditing={opened !== null} onEdit={setOpened} />
          )}
        </section>
        {acting !== null && opened !== null && (
          <TermsForm {...acting} opened={opened} verdict={verdict} onEdit={setOpened} />
        )}
        <Statements of={loan.warnings} />
        {acting !== null && <Clearings {...acting} isUrgent />}
      </div>
      <div>
        <Position holdings={loan.holdings} chance={loan.chance} />
        <div class="panel topics">
          {loan.topics.map((topic) => (
            <Explanation key={topic.title} {...topic} />
          ))}
          {acting !== null && <Clearings {...acting} isUrgent={false} />}
          {acting !== null && <EndBatch {...acting} />}
        </div>
      </div>
    </article>
  );
}

function EmptyPool({ sentence, protection, topics, owner }: Omit<EmptyPoolView, "key"> & Owned) {
  const acting = useOwnerActions(owner, protection);

  return (
    <section class="panel narrow">
      <p>{sentence}</p>
      {protection !== null && <Protection {...protection} />}
      {acting !== null && <ProtectionButtons {...acting} isEditing={false} onEdit={() => undefined} />}
      {topics.map((topic) => (
        <Explanation key={topic.title} {...topic} />
      ))}
      {acting !== null && <EndBatch {...acting} />}
    </section>
  );
}

const KeyFigure = ({ label, value, caption, asset, kind }: Figure & { readonly kind: string }) => (
  <p class={`figure ${kind}`}>
    <span>{label}</span>{" "}
    <b>
      {asset !== undefined && <AssetMark name={asset} />}
      {value}
    </b>{" "}
    <small>{caption}</small>
  </p>
);

const SHIELD = "M12 2 4 5v6c0 5 3.3 9 8 11 4.7-2 8-6 8-11V5z";

const Protection = ({ tone, sentence, detail, isProtected }: ProtectionView) => (
  <p class={`shield ${tone}`}>
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <path d={SHIELD} />
      <path d={isProtected ? "m8 12 3 3 5-6" : "M12 7v6m0 3.5v.1"} />
    </svg>
    <span>
      <b aria-live="polite">{sentence}</b> {detail}
    </span>
  </p>
);

const Position = ({
  holdings,
  chance,
}: {
  readonly holdings: readonly Holding[];
  readonly chance: ChanceView | null;
}) => (
  <section class="panel position">
    <ul aria-label="Collateral and debt">
      {holdings.map(({ side, name, value }, place) => (
        <li key={place}>
          <AssetMark name={name} />
          <span>
            {name} <span class="small soft">{side}</span>
          </span>{" "}
          <b>{value}</b>
        </li>
      ))}
    </ul>
    {chance !== null && (
      <div class="figures">
        <h3>{chance.title}</h3>
        <p class="figure">
          <b>{chance.day}</b> <small>within one day</small>
        </p>
        <p class="figure">
          <b>{chance.threeDays}</b> <small>within three days</small>
        </p>
      </div>
    )}
  </section>
);
