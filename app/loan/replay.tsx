import type { Twins } from "../../scripts/demo/recording.ts";
import type { Player, Shown } from "../feeds.ts";
import { usd, utc } from "../format.ts";
import type { Run } from "../run.ts";
import { LoanList } from "./loans.tsx";
import { describeLoans } from "./view.ts";

type Recorded = Run["loans"][number]["loans"][number];

const isOpen = (loan: Recorded | undefined): boolean =>
  loan?.view.pools.some(({ loans }) => (loans?.length ?? 0) > 0) === true;

/** Without a choice, the first loan that is still open when the run ends. So the slider does not change the borrower. */
const chooseFirst = ({ loans }: Run): string | undefined => loans.at(-1)?.loans.find(isOpen)?.name;

/** "My loan" in a run: one of its borrowers, at the hour that is played. The place in the list stands in the link. */
export function RunLoans({
  id,
  state,
  player: { run, at },
}: Pick<Shown, "state"> & { readonly id: string; readonly player: Player }) {
  const names = [...new Set(run.loans.flatMap(({ loans }) => loans.map(({ name }) => name)))];
  const chosen = (id === "" ? chooseFirst(run) : names[Number(id)]) ?? names[0];
  const hour = run.hours[at]?.hour ?? 0;

  const findLoan = (line?: Run["loans"][number]) => line?.loans.find(({ name }) => name === chosen);
  const past = run.loans.filter((line) => line.hour <= hour);
  const loan = findLoan(past.at(-1));
  const lastOpen = past.findLast((line) => isOpen(findLoan(line)));

  return (
    <>
      <section class="narrow">
        <h1>Is my loan safe?</h1>
        <label>
          A borrower of the guarded pool
          <select
            onChange={(event) => {
              location.hash = `#/loan/${event.currentTarget.value}`;
            }}
          >
            {names.map((name, i) => (
              <option key={name} value={i} selected={name === chosen}>
                {name}
              </option>
            ))}
          </select>
        </label>
        {lastOpen !== undefined && lastOpen !== past.at(-1) && (
          <p class="doubt">
            This loan was liquidated or repaid in full after {utc(lastOpen.hour)}. Move the slider back to see
            it.
          </p>
        )}
        {loan?.twins !== undefined && <TwinTable {...loan.twins} />}
      </section>
      {loan === undefined ? (
        <p>The run has not read this loan at this hour.</p>
      ) : (
        <LoanList
          {...describeLoans({
            answer: loan.view,
            state,
            now: hour,
            trouble: null,
            isBehind: false,
            isRun: true,
          })}
          owner={null}
        />
      )}
    </>
  );
}

function TwinTable({ guarded, control }: Twins) {
  const row = (name: string, pick: (side: Twins["guarded"]) => number) => (
    <tr>
      <th scope="row">{name}</th>
      <td>{usd(Math.round(pick(guarded)))}</td>
      <td>{usd(Math.round(pick(control)))}</td>
    </tr>
  );

  return (
    <div class="panel">
      <table class="twins">
        <caption>The same loan in both pools, at this hour</caption>
        <thead>
          <tr>
            <td />
            <th scope="col">Guarded</th>
            <th scope="col">Left alone</th>
          </tr>
        </thead>
        <tbody>
          {row("Collateral", ({ collateralUsd }) => collateralUsd)}
          {row("Debt", ({ debtUsd }) => debtUsd)}
          {row("Left to the borrower", ({ collateralUsd, debtUsd }) =>
            Math.max(0, Math.round(collateralUsd) - Math.round(debtUsd)),
          )}
        </tbody>
      </table>
    </div>
  );
}
