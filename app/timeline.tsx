import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { NamedAsset, TimelineEntry, TimelineState } from "../committee/page/timeline/types.ts";
import { Fold } from "./chart.tsx";
import { ask, wordsOf } from "./feeds.ts";
import { count, moment, withNames } from "./format.ts";
import { TransactionLink } from "./transaction-link.tsx";

const FIRST_ROWS = 10;
const MORE_ROWS = 30;
const MOST_ROWS = 1_000;
const MOST_UNFOLDED = 200;
const ANSWER_MS = 15_000;
const POLL_MS = 10_000;
const LEAST_GROUPED = 5;
const GROUP_S = 3_600;

const AUTHORS: Readonly<Record<TimelineEntry["by"], string>> = {
  steward: "the steward",
  guardian: "the guardian",
  caps: "the trailing caps",
  tripwire: "a tripwire",
  keeper: "a keeper",
  canceller: "the canceller",
  dao: "the DAO",
  admin: "an admin",
  liquidator: "liquidators",
  pool: "the pool",
  gate: "the incentive gate",
  rebalancer: "the treasury's rebalancer",
};

interface Props {
  readonly chainId: number;
  readonly assets: readonly NamedAsset[];
  readonly fixed?: { readonly pool: string; readonly asset: string } | undefined;
  /** The list is read again when it changes. */
  readonly newestId?: string | undefined;
}

/** Every action with its time, reason and transaction, the newest first. */
export function Timeline({ chainId, assets, fixed, newestId }: Props) {
  const [chosen, setChosen] = useState("");
  const names = new Map(assets.map(({ asset, name }) => [asset, name]));
  const filter = fixed ? `pool=${fixed.pool}&asset=${fixed.asset}` : chosen && `asset=${chosen}`;

  return (
    <section class="panel action-log">
      <h2>What was done</h2>
      {fixed === undefined && names.size > 1 && (
        <label>
          Show
          <select
            value={chosen}
            onChange={(event) => {
              setChosen(event.currentTarget.value);
            }}
          >
            <option value="">All assets</option>
            {[...names].map(([asset, name]) => (
              <option key={asset} value={asset}>
                {withNames(name, {})}
              </option>
            ))}
          </select>
        </label>
      )}
      <Entries key={filter} chainId={chainId} filter={filter} newestId={newestId} />
    </section>
  );
}

function Entries({
  chainId,
  filter,
  newestId,
}: Pick<Props, "chainId" | "newestId"> & { readonly filter: string }) {
  const [limit, setLimit] = useState(FIRST_ROWS);
  const { state, trouble } = useTimeline(`/api/timeline?limit=${limit}&${filter}`, newestId);
  const hasOlder = state?.next !== undefined;
  const canShowOlder = hasOlder && limit < MOST_ROWS;

  return (
    <>
      <ol>
        {groupSetup(state?.entries ?? []).map((group) =>
          group.length < LEAST_GROUPED ? (
            group.map((entry) => (
              <Entry key={findKey(entry)} {...entry} chainId={chainId}>
                {entry.folded && (
                  <Unfold entry={entry} folded={entry.folded} filter={filter} chainId={chainId} />
                )}
              </Entry>
            ))
          ) : (
            <Setup
              key={group[0].id}
              entries={group}
              isCut={hasOlder && group[0].time - (state.entries.at(-1)?.time ?? 0) < GROUP_S}
              chainId={chainId}
            />
          ),
        )}
      </ol>
      <p class="soft" role="status">
        {trouble === null ? describeCompleteness(state) : `This list may be out of date. ${trouble}`}
      </p>
      <div class="action-log-more">
        {/* Once used, the button stays, so that it keeps the keyboard's focus. */}
        {(hasOlder || limit > FIRST_ROWS) && (
          <button
            type="button"
            aria-disabled={!canShowOlder}
            onClick={() => {
              if (canShowOlder) setLimit(limit + MORE_ROWS);
            }}
          >
            {canShowOlder ? "Show older" : hasOlder ? "The CSV has the rest" : "Nothing older"}
          </button>
        )}
        <a href={`/api/timeline.csv?${filter}`} download>
          Download as CSV
        </a>
      </div>
    </>
  );
}

/** An hour's sum takes the id of its newest part, and must stay open when another one comes. */
const findKey = ({ id, folded, kind, pool }: TimelineEntry): string =>
  folded === undefined ? id : `${folded.hour} ${kind} ${pool ?? ""}`;

type EntryProps = TimelineEntry & Pick<Props, "chainId"> & { readonly children?: ComponentChildren };

const Entry = ({ time, by, action, reason, txHash, chainId, children }: EntryProps) => (
  <li>
    <span class="soft">
      {moment(time)}, by {AUTHORS[by]}
    </span>
    <strong>{withNames(action, {})}</strong>
    <span>{withNames(reason, {})}</span>
    {txHash !== null && <TransactionLink chainId={chainId} txHash={txHash} />}
    {children}
  </li>
);

interface HourProps extends Pick<Props, "chainId"> {
  readonly entry: TimelineEntry;
  readonly folded: NonNullable<TimelineEntry["folded"]>;
  readonly filter: string;
}

/** An hour's single liquidations or write-offs are read only for whoever opens them. */
const Unfold = (props: HourProps) => (
  <Fold title={`All ${count(props.folded.count, props.entry.kind)}, each with its transaction`}>
    {() => <HourEntries {...props} />}
  </Fold>
);

function HourEntries({ entry, folded, filter, chainId }: HourProps) {
  const query = new URLSearchParams(filter);
  if (entry.pool !== null) query.set("pool", entry.pool);

  const path = `/api/timeline?limit=${MOST_UNFOLDED}&hour=${folded.hour}&${query.toString()}`;
  const { state, trouble } = useTimeline(path, entry.id);
  const entries = state?.entries.filter(({ kind }) => kind === entry.kind) ?? [];

  return (
    <>
      <ol>
        {entries.map((one) => (
          <Entry key={one.id} {...one} chainId={chainId} />
        ))}
      </ol>
      {entries.length < folded.count && (
        <p class="soft">{trouble ?? (state === null ? "Reading them…" : "The CSV has the rest.")}</p>
      )}
    </>
  );
}

type Group = [TimelineEntry, ...TimelineEntry[]];

/** A deployment is dozens of settings by an admin within an hour. What stops or reopens an asset is never folded away. */
function groupSetup(entries: readonly TimelineEntry[]): Group[] {
  const groups: Group[] = [];
  let settings: Group | undefined;

  for (const entry of entries) {
    if (entry.by !== "admin" || (settings?.[0].time ?? 0) - entry.time >= GROUP_S) settings = undefined;

    if (entry.by !== "admin" || entry.kind === "rung") groups.push([entry]);
    else if (settings === undefined) groups.push((settings = [entry]));
    else settings.push(entry);
  }

  return groups;
}

interface SetupProps extends Pick<Props, "chainId"> {
  readonly entries: Group;
  /** Whether older ones of the group may follow. */
  readonly isCut: boolean;
}

const Setup = ({ entries, isCut, chainId }: SetupProps) => (
  <li>
    <span class="soft">{moment(entries[0].time)}, by an admin</span>
    <Fold
      title={`${isCut ? "At least " : ""}${entries.length} settings within an hour, without a known vote`}
    >
      {() => (
        <ol>
          {entries.map((entry) => (
            <Entry key={entry.id} {...entry} reason="" chainId={chainId} />
          ))}
        </ol>
      )}
    </Fold>
  </li>
);

function describeCompleteness(state: TimelineState | null): string {
  if (state === null) return "Reading what was done…";
  if (state.completeSince === null)
    return "This node has not read all of the chain, so actions may be missing.";

  const { completeSince, losses = [] } = state;
  const isLong = losses.some(({ since }) => since > completeSince);

  return `${state.entries.length === 0 ? "Nothing" : "Complete"} since ${moment(state.completeSince)}.${isLong ? " Liquidations and write-offs are complete for 30 days." : ""}`;
}

/** It also asks again by itself, because older entries arrive while the node reads back. */
function useTimeline(
  path: string,
  newestId: string | undefined,
): { state: TimelineState | null; trouble: string | null } {
  const [state, setState] = useState<TimelineState | null>(null);
  const [trouble, setTrouble] = useState<string | null>(null);

  useEffect(() => {
    const stop = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;

    const read = async (): Promise<void> => {
      try {
        if (!document.hidden) {
          setState(
            await ask<TimelineState>(path, AbortSignal.any([stop.signal, AbortSignal.timeout(ANSWER_MS)])),
          );
          setTrouble(null);
        }
      } catch (error) {
        if (!stop.signal.aborted) setTrouble(wordsOf(error));
      }

      if (!stop.signal.aborted) timer = setTimeout(() => void read(), POLL_MS);
    };

    void read();
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [path, newestId]);

  return { state, trouble };
}
