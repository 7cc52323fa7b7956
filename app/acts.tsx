import { actInWords } from "../committee/lib/words.ts";
import type { ActState, PageState } from "../committee/page/types.ts";
import { Fold } from "./chart.tsx";
import type { Mark } from "./chart.tsx";
import { utc, withNames } from "./format.ts";
import { Terms } from "./terms.tsx";

const RECENT = 5;

/** Earlier releases give the round alone; theirs lasted an hour. */
const timeOf = ({ time, round }: ActState): number => time ?? round * 3_600;

export const markOf = (act: ActState): Mark => ({ time: timeOf(act), text: withNames(actInWords(act), {}) });

function Act(act: ActState) {
  const { time, text } = markOf(act);
  return (
    <li>
      <span class="soft">
        {utc(time)}, {act.by === "caps" ? "the trailing caps" : `the ${act.by}`}
      </span>
      <span>{text}</span>
    </li>
  );
}

const List = ({ acts }: Pick<PageState, "acts">) => (
  <ol class="acts">
    {acts.map((act, i) => (
      <Act key={acts.length - i} {...act} />
    ))}
  </ol>
);

/** What steward and guardian did and why, the newest first. */
export function Acts({
  acts,
  actsSince,
  explained = [],
}: Pick<PageState, "acts" | "actsSince"> & { readonly explained?: readonly string[] }) {
  const all = acts.toReversed();
  const nothing =
    actsSince === undefined
      ? "Nothing yet: the risk has not asked for it."
      : `Nothing since ${utc(actsSince ?? 0)}.`;
  return (
    <section class="panel">
      <h2>What Breakwater did</h2>
      <p class="soft">
        Two contracts act on the scores. The steward moves limits on new loans, and the guardian stops them.
      </p>
      {actsSince === null ? (
        <p>This node has not read all of it from the chain yet.</p>
      ) : (
        all.length === 0 && <p>{nothing}</p>
      )}
      <List acts={all.slice(0, RECENT)} />
      {all.length > RECENT && (
        <Fold title={`${all.length - RECENT} earlier`}>{() => <List acts={all.slice(RECENT)} />}</Fold>
      )}
      <Terms of={acts.map(actInWords)} earlier={explained} />
    </section>
  );
}
