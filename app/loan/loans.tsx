import { useState } from "preact/hooks";
import { AssetMark } from "../asset-mark.tsx";
import { TransactionLink } from "../transaction-link.tsx";
import { Clearings, EndBatch, Ending, ProtectionButtons } from "./actions.tsx";
import { useOwnerActions } from "./owner-actions.tsx";
import type { Owner } from "./owner-actions.tsx";
import { Explanation, Gauge, KeyFigure, Statements } from "./parts.tsx";
import { RemedyButtons, RemedyForm } from "./remedy-form.tsx";
import { TermsForm } from "./terms-form.tsx";
import type {
  ChanceView,
  EmptyPoolView,
  Holding,
  LoanView,
  LoansView,
  OfferView,
  ProtectionView,
  Remedy,
  SaleView,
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
    {owner !== null && loans.length === 0 && emptyPools.length > 0 && (
      <p class="small whole-address">
        If you expected a loan, compare every digit: <code>{owner.owner}</code>
      </p>
    )}
    <p class="small soft">{asOf}</p>
  </>
);

function Loan({ owner, ...loan }: Omit<LoanView, "key"> & Owned) {
  const { verdict, protection, referenceHealth, gauge, remedies, sale } = loan;
  const acting = useOwnerActions(owner, protection);
  const [opened, setOpened] = useState<OfferView | null>(null);
  const [remedy, setRemedy] = useState<Remedy | null>(null);

  const closeRemedy = (): void => {
    setRemedy(null);
  };

  return (
    <article class="loan">
      <div>
        {sale !== null && <Sale {...sale} />}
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
          {!remedies.isUrgent && <Protection {...protection} />}
          <p class="advice">
            <b>What to do:</b> {loan.advice}
          </p>
          {remedies.isUrgent && owner !== null && (
            <RemedyButtons {...remedies} opened={remedy} onOpen={setRemedy} />
          )}
          {remedies.isUrgent && <Protection {...protection} />}
          {acting !== null && (
            <ProtectionButtons
              {...acting}
              isEditing={opened !== null}
              isAtRisk={remedies.isUrgent}
              onEdit={setOpened}
            />
          )}
        </section>
        {owner !== null && remedy !== null && (
          <RemedyForm key={remedy.kind} {...remedies} owner={owner} opened={remedy} onClose={closeRemedy} />
        )}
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
          {acting !== null && remedies.isUrgent && <Ending {...acting} />}
        </div>
      </div>
    </article>
  );
}

function EmptyPool({ sale, sentence, protection, topics, owner }: Omit<EmptyPoolView, "key"> & Owned) {
  const acting = useOwnerActions(owner, protection);

  return (
    <section class="panel narrow">
      {sale !== null && <Sale {...sale} />}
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

const Sale = ({ isLiquidation, sentence, detail, total, when, evidence }: SaleView) => (
  <section class={`sale ${isLiquidation ? "second" : "first"}`}>
    <h2 aria-live="polite">{sentence}</h2>
    <p>{detail}</p>
    {total !== null && <p>{total}</p>}
    <div class="soft">
      <span>{when}</span>
      {evidence !== null && <TransactionLink {...evidence} />}
    </div>
  </section>
);

const SHIELD = "M12 2 4 5v6c0 5 3.3 9 8 11 4.7-2 8-6 8-11V5z";

const Protection = ({ tone, sentence, detail, isProtected, isFrozenOut }: ProtectionView) => (
  <p class={`shield ${tone}`}>
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <path d={SHIELD} />
      <path d={isProtected ? "m8 12 3 3 5-6" : "M12 7v6m0 3.5v.1"} />
    </svg>
    <span>
      <b aria-live="polite">{sentence}</b> {detail}{" "}
      {isFrozenOut && <a href="#/markets">When it began, and how it ends</a>}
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
      {holdings.map(({ side, name, value, isInDoubt }, place) => (
        <li key={place}>
          <AssetMark name={name} />
          <span>
            {name}{" "}
            <span class="small soft">
              {side}
              {isInDoubt && ", price in doubt"}
            </span>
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
