import { Borrower } from "./borrower.tsx";
import type { Player, Shown } from "./feeds.ts";
import { utc } from "./format.ts";
import type { Run } from "./run.ts";

/** "My loan" in a run: one of its borrowers, at the hour that is played. The place in the list stands in the link. */
export function RunLoans({
  id,
  state,
  player: { run, at },
}: Pick<Shown, "state"> & { readonly id: string; readonly player: Player }) {
  const names = [...new Set(run.loans.flatMap(({ loans }) => loans.map(({ name }) => name)))];
  const chosen = names[Number(id)] ?? names[0];
  const hour = run.hours[at]?.hour ?? 0;
  const viewIn = (line?: Run["loans"][number]) => line?.loans.find(({ name }) => name === chosen)?.view;
  const past = run.loans.filter((line) => line.hour <= hour);
  const view = viewIn(past.at(-1));
  const lastOpen = past.findLast((line) => viewIn(line)?.pools.some(({ loans }) => loans?.length));
  return (
    <>
      <section class="narrow">
        <h1>Is my loan safe?</h1>
        <label>
          A borrower of the guarded market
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
      </section>
      {view === undefined ? (
        <p>The run has not read this loan at this hour.</p>
      ) : (
        <Borrower {...view} state={state} changing={null} isBehind={false} />
      )}
    </>
  );
}
