import { useEffect, useState } from "preact/hooks";
import { chooseReopening } from "../../committee/proposing/lines.ts";
import type { Choices } from "../../committee/page/propose/types.ts";
import type { TimelineState } from "../../committee/page/timeline/types.ts";
import { ask, useRoute, wordsOf } from "../feeds.ts";
import type { Shown } from "../feeds.ts";
import { withNames } from "../format.ts";
import { Field } from "../sending.tsx";
import { AddChange } from "./add-change.tsx";
import { changeLines } from "./auto-title.ts";
import { Pick, Text } from "./fields.tsx";
import { listNames } from "./kinds.ts";
import { Lines } from "./lines.tsx";
import { EMPTY_FORM, decodeForm, encodeForm } from "./link.tsx";
import type { FilledForm } from "./link.tsx";
import { PreviewPanel } from "./preview.tsx";
import { isEmpty, useForm } from "./use-form.ts";

/** An alert knows only the pool and the asset that it is about. */
const REOPENING = /^reopen-(0x[\da-f]{40})-(0x[\da-f]{40})$/;

/** @param id a proposal as `encodeForm` gives it, `reopen-POOL-ASSET`, or nothing */
export function ProposeScreen({ id, ...shown }: Shown & { readonly id: string }) {
  const [, pool, asset] = REOPENING.exec(id) ?? [];
  const linked = id === "" ? null : decodeForm(id);

  return (
    <article class="propose">
      <h1>New proposal</h1>
      {pool !== undefined && asset !== undefined ? (
        <Reopening pool={pool} asset={asset} />
      ) : (
        <>
          {id !== "" && linked === null && (
            <p class="trouble" role="alert">
              This link is damaged, so its proposal is not shown. Ask for the whole link.
            </p>
          )}
          <Loading key={id} linked={linked} {...shown} />
        </>
      )}
    </article>
  );
}

function Reopening({ pool, asset }: Readonly<Record<"pool" | "asset", string>>) {
  const { answer, trouble } = useRoute<TimelineState>("/api/timeline?limit=1");
  const { restrictions = null, completeSince = null } = answer ?? {};
  const proposal = chooseReopening(restrictions ?? [], pool, asset);

  useEffect(() => {
    // Until then, the node does not know the values from before the freeze.
    if (proposal !== undefined && completeSince !== null)
      location.replace(`#/propose/${encodeForm(proposal)}`);
  }, [proposal, completeSince]);

  return (
    <p role="status">
      {restrictions !== null && proposal === undefined
        ? "Nothing is stopped there now."
        : (trouble ?? "The node is reading what was stopped.")}{" "}
      <a href="#/propose">Open an empty form</a>
    </p>
  );
}

/** A large pool takes a while on a slow endpoint. */
function Loading(props: Shown & { readonly linked: FilledForm | null }) {
  const [choices, setChoices] = useState<Choices | null>(null);
  const [trouble, setTrouble] = useState<string | null>(null);

  useEffect(() => {
    if (trouble !== null) return undefined;

    const stop = new AbortController();
    ask<Choices>("/api/choices", stop.signal).then(setChoices, (error: unknown) => {
      if (!stop.signal.aborted) setTrouble(wordsOf(error));
    });
    return () => {
      stop.abort();
    };
  }, [trouble]);

  if (choices !== null) return <Form choices={choices} {...props} />;
  if (trouble === null) return <p role="status">The node is reading what can be changed.</p>;

  return (
    <p class="trouble" role="alert">
      {trouble}{" "}
      <button
        type="button"
        onClick={() => {
          setTrouble(null);
        }}
      >
        Try again
      </button>
    </p>
  );
}

function Form({
  choices,
  linked,
  ...shown
}: Shown & { readonly choices: Choices; readonly linked: FilledForm | null }) {
  const { filled, other, change, forget } = useForm(linked);
  const { daos, pools, problems } = choices;
  const { title, text, lines, calls, notes = [] } = filled;
  const governor = filled.governor ?? daos[0]?.governor ?? "";
  const pool = filled.pool ?? pools[0]?.pool;
  const form = { governor, pool, title, text, lines, calls };

  return (
    <>
      {other !== null && (
        <p class="note">
          You have an unsent proposal of your own, “{other.title}”. A change to this one replaces it.{" "}
          <a href="#/propose">Open yours</a>
        </p>
      )}
      {problems.map((problem) => (
        <p key={problem} class="doubt">
          {withNames(problem, {})}
        </p>
      ))}
      <section class="panel">
        <h2>Changes</h2>
        {daos.length > 1 && (
          <Pick
            name="DAO"
            value={governor}
            options={daos.map((dao) => [dao.governor, dao.name])}
            onChange={(value) => {
              change({ governor: value });
            }}
          />
        )}
        {pools.length > 1 && (
          <Pick
            name="Pool"
            value={pool ?? ""}
            options={pools.map((one) => [one.pool, withNames(`${one.title} ${one.pool}`, {})])}
            onChange={(value) => {
              change({ pool: value });
            }}
          />
        )}
        <Lines
          lines={lines}
          names={listNames({ choices, markets: shown.state.markets })}
          onChange={(next) => {
            change(changeLines(filled, next));
          }}
        />
        {notes.map((note) => (
          <p key={note} class="note small">
            A note that came with this proposal: {note}
          </p>
        ))}
        <AddChange
          key={pool}
          choices={choices}
          pool={pools.find((one) => one.pool === pool)}
          markets={shown.state.markets}
          onAdd={(added) => {
            change({
              pool,
              lines: [...lines, ...added.lines],
              notes: [...notes, ...(added.notes ?? [])],
              ...(title === "" &&
                added.title !== undefined && { title: added.title, titledBy: added.lines[0] }),
            });
          }}
        />
        <details open={calls !== ""}>
          <summary>Calls from a file</summary>
          <Text
            name="Paste a file of Safe's Transaction Builder, of Tally, or a list of calls"
            rows={5}
            value={calls}
            onChange={(value) => {
              change({ calls: value });
            }}
          />
        </details>
      </section>
      <section class="panel">
        <h2>Text</h2>
        <Text
          name="Title"
          value={title}
          onChange={(value) => {
            change({ title: value, titledBy: undefined });
          }}
        />
        <Text
          name="Why, in Markdown"
          rows={5}
          value={text}
          onChange={(value) => {
            change({ text: value });
          }}
        />
        {!isEmpty(filled) && (
          <details>
            <summary>Share or delete this proposal</summary>
            <Field
              name="Link"
              value={`${location.origin}${location.pathname}#/propose/${encodeForm(form)}`}
            />
            <button
              type="button"
              class="quiet"
              onClick={() => {
                change({
                  ...EMPTY_FORM,
                  notes: [],
                  titledBy: undefined,
                  governor: undefined,
                  pool: undefined,
                });
              }}
            >
              Delete the proposal
            </button>
          </details>
        )}
      </section>
      <PreviewPanel form={form} onProposed={forget} {...shown} />
    </>
  );
}
