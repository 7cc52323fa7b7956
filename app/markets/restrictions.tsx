import type { Restriction, TimelineEntry } from "../../committee/page/timeline/types.ts";
import { Fold } from "../chart.tsx";
import { count, span, utc, withNames } from "../format.ts";
import { TransactionLink } from "../transaction-link.tsx";
import { isStop } from "./levels.ts";

interface Props {
  /** Null if they are unknown. */
  readonly restrictions: readonly Restriction[] | null;
  readonly lastAction?: TimelineEntry | undefined;
  readonly chainId: number;
  readonly now: number;
}

/** Every restriction in force, with when and why it began, and what ends it. */
export const Restrictions = ({ restrictions, lastAction, ...shared }: Props) => (
  <section class="panel in-force">
    <h2>Restrictions in force</h2>
    {restrictions === null && <p class="doubt">This node has not been able to read them.</p>}
    {restrictions?.length === 0 && (
      <p>Nothing is frozen or stopped, and Breakwater holds no limit below its normal value.</p>
    )}
    <List restrictions={restrictions ?? []} {...shared} />
    {lastAction !== undefined && (
      <p class="small soft">
        Latest action, {span(Math.max(0, shared.now - lastAction.time))} ago:{" "}
        {withNames(lastAction.action, {})}
      </p>
    )}
  </section>
);

const MOST_OPEN = 3;

/** Every stop stands open. On an ordinary day many limits are a little lower, so those fold away beyond the first few. */
function List({ restrictions, ...shared }: Props & { readonly restrictions: readonly Restriction[] }) {
  const folded = restrictions.slice(MOST_OPEN).filter((restriction) => !isStop(restriction));
  const list = (some: readonly Restriction[]) => (
    <ul>
      {some.map((restriction) => (
        <Item key={restriction.asset + restriction.title} {...restriction} {...shared} />
      ))}
    </ul>
  );

  return (
    <>
      {list(restrictions.filter((restriction) => !folded.includes(restriction)))}
      {folded.length > 0 && (
        <Fold title={count(folded.length, "more lowered limit")}>{() => list(folded)}</Fold>
      )}
    </>
  );
}

function Item({ chainId, now, ...restriction }: Restriction & Pick<Props, "chainId" | "now">) {
  const { title, cause, ending } = restriction;

  return (
    <li class={isStop(restriction) ? "caution" : "first"}>
      <b>{withNames(title, {})}</b>
      <p>
        {cause === null
          ? "This node's timeline does not say when or why it began."
          : `Since ${utc(cause.time)} (${span(Math.max(0, now - cause.time))}). At that time: ${withNames(cause.reason, {})}`}{" "}
        {withNames(ending.sentence, {})}{" "}
        {ending.vote && <a href={`#/vote/${ending.vote.marketId}`}>Open that vote</a>}
      </p>
      <div class="evidence">
        {cause?.txHash != null && <TransactionLink chainId={chainId} txHash={cause.txHash} />}
        {ending.calls.length > 0 && (
          <details>
            <summary>The calls that end it</summary>
            {ending.calls.map((call) => (
              <code key={call}>{call}</code>
            ))}
          </details>
        )}
      </div>
    </li>
  );
}
