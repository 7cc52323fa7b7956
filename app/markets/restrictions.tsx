import type { Restriction, TimelineEntry } from "../../committee/page/timeline/types.ts";
import { Fold } from "../chart.tsx";
import { count, span, utc, withNames } from "../format.ts";
import { ProposeLink } from "../propose/link.tsx";
import { TransactionLink } from "../transaction-link.tsx";
import { isStop } from "./levels.ts";

interface Props {
  /** Null if they are unknown. */
  readonly restrictions: readonly Restriction[] | null;
  readonly settled?: readonly Restriction[];
  /** Only the steward knows the normal values. */
  readonly lacksSteward?: boolean;
  readonly lastAction?: TimelineEntry | undefined;
  readonly chainId: number;
  readonly canPropose?: boolean | undefined;
  readonly now: number;
}

/** Every restriction in force, with when and why it began, and what ends it. */
export const Restrictions = ({
  restrictions,
  settled = [],
  lacksSteward = false,
  lastAction,
  ...shared
}: Props) => (
  <section class="panel in-force">
    <h2>Restrictions in force</h2>
    {restrictions === null && <p class="doubt">This node has not been able to read them.</p>}
    {restrictions?.length === 0 && (
      <p>
        Nothing {settled.length > 0 && "new "}is frozen or stopped
        {lacksSteward || settled.length > 0 ? "." : ", and no limit on loans is lowered."}
      </p>
    )}
    <List restrictions={restrictions ?? []} {...shared} />
    {settled.length > 0 && (
      <Fold title={`${count(settled.length, "restriction")} on minor assets, older than a month`}>
        {() => <List restrictions={settled} {...shared} />}
      </Fold>
    )}
    {lacksSteward && (
      <p class="small soft">This node cannot tell whether LTVs or caps are below their normal values.</p>
    )}
    {lastAction !== undefined && (
      <p class="small soft">
        Latest action, {span(Math.max(0, shared.now - lastAction.time))} ago:{" "}
        {withNames(lastAction.action, {})}
      </p>
    )}
  </section>
);

const MOST_OPEN = 4;

/** A large pool has dozens, so all but the first few fold away. Stops come before lowered limits. */
function List({ restrictions, ...shared }: Props & { readonly restrictions: readonly Restriction[] }) {
  const sorted = restrictions.toSorted((a, b) => Number(isStop(b)) - Number(isStop(a)));
  const folded = sorted.slice(MOST_OPEN);
  const list = (some: readonly Restriction[]) => (
    <ul>
      {some.map((restriction) => (
        <Item key={restriction.asset + restriction.title} {...restriction} {...shared} />
      ))}
    </ul>
  );

  return (
    <>
      {list(sorted.slice(0, MOST_OPEN))}
      {folded.length > 0 && (
        <Fold title={count(folded.length, "more restriction")}>{() => list(folded)}</Fold>
      )}
    </>
  );
}

/** After a later step, the title has another figure than the first transaction, so that one's own is named. */
function describeCause({ by, action, reason }: TimelineEntry, latest: TimelineEntry | undefined): string {
  if (latest !== undefined) return `First step: ${withNames(`${action} ${reason}`, {})}`;

  return `${by === "guardian" ? "At that time: " : ""}${withNames(reason, {})}`;
}

function Item({
  chainId,
  now,
  canPropose,
  ...restriction
}: Restriction & Pick<Props, "chainId" | "now" | "canPropose">) {
  const { title, cause, latest, ending } = restriction;

  return (
    <li class={isStop(restriction) ? "caution" : "first"}>
      <b>{withNames(title, {})}</b>
      {latest !== undefined && (
        <p>
          Latest step, {span(Math.max(0, now - latest.time))} ago:{" "}
          {withNames(`${latest.action} ${latest.reason}`, {})}{" "}
          {latest.txHash !== null && <TransactionLink chainId={chainId} txHash={latest.txHash} />}
        </p>
      )}
      <p>
        {cause === null
          ? "This node's timeline does not say when or why it began."
          : `Since ${utc(cause.time)} (${span(Math.max(0, now - cause.time))}). ${describeCause(cause, latest)}`}{" "}
        {withNames(ending.sentence, {})}{" "}
        {ending.vote && <a href={`#/vote/${ending.vote.marketId}`}>Open that vote</a>}
      </p>
      {canPropose === true && ending.proposal && (
        <ProposeLink proposal={ending.proposal}>Propose to reopen</ProposeLink>
      )}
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
