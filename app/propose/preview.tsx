import { useEffect, useRef, useState } from "preact/hooks";
import type { ProposalForm, Preview } from "../../committee/page/propose/types.ts";
import { Badge, Notices } from "../decision.tsx";
import { ask, wordsOf } from "../feeds.ts";
import type { Shown } from "../feeds.ts";
import { utc } from "../format.ts";
import { ProposerText } from "../proposer-text.tsx";
import { findScales } from "../vote-view/bars.ts";
import { describeVote } from "../vote-view/describe.ts";
import { Calls, Folded, WhoIsWho, drawLines } from "../vote.tsx";
import { useWallet } from "../wallets.ts";
import { Creation } from "./creation.tsx";
import { Text } from "./fields.tsx";
import { describeDates, describeNeeds } from "./outlook.ts";
import { Signing } from "./signing.tsx";

/** A line is turned into calls by the pool's state, and its effects are those of one block. */
const OLD_PREVIEW_MS = 600_000;

interface Props extends Shown {
  readonly form: ProposalForm;
  readonly onProposed: () => void;
}

/** It belongs to the request that it answers, so any change of the proposal or the account takes it away. */
interface Answer {
  readonly request: string;
  readonly askedAt: number;
  readonly preview?: Preview;
  readonly trouble?: string;
}

export function PreviewPanel({ form, onProposed, ...shown }: Props) {
  const { account: connected } = useWallet();
  const [safe, setSafe] = useState("");
  const [answer, setAnswer] = useState<Answer | null>(null);
  const running = useRef<AbortController | null>(null);
  useEffect(() => () => running.current?.abort(), []);

  const account = safe.trim() || (connected ?? undefined);
  const request = JSON.stringify({ ...form, account });
  const { preview, trouble, askedAt = 0 } = answer?.request === request ? answer : {};
  const isWaiting = askedAt > 0 && preview === undefined && trouble === undefined;

  const askForPreview = (): void => {
    running.current?.abort();
    const { signal } = (running.current = new AbortController());
    const asked = { request, askedAt: Date.now() };
    const finish = (found: Partial<Answer>): void => {
      if (!signal.aborted) setAnswer({ ...asked, ...found });
    };

    setAnswer(asked);
    ask<Preview>("/api/preview", signal, request).then(
      (found) => {
        finish({ preview: found });
      },
      (error: unknown) => {
        finish({ trouble: wordsOf(error) });
      },
    );
  };

  return (
    <section class="panel preview">
      <h2>Preview</h2>
      <details>
        <summary>Propose from a Safe</summary>
        <Text name="The Safe's address" value={safe} onChange={setSafe} />
      </details>
      <button
        type="button"
        class={preview === undefined ? "" : "quiet"}
        disabled={isWaiting}
        onClick={askForPreview}
      >
        {preview === undefined ? "Preview" : "Preview again"}
      </button>
      <p role="status">
        {isWaiting ? "The node is trying the calls. On a slow endpoint that takes a minute." : ""}
      </p>
      {trouble !== undefined && (
        <p class="problem" role="alert">
          {trouble}
        </p>
      )}
      {preview !== undefined && <Outcome preview={preview} onCreated={askForPreview} {...shown} />}
      {preview?.transaction != null && (
        <Signing
          key={askedAt}
          preview={preview}
          transaction={{ ...preview.transaction, value: "0x0" }}
          chainId={shown.state.chainId}
          account={account}
          isSafe={safe.trim() !== ""}
          isOld={() => Date.now() - askedAt > OLD_PREVIEW_MS}
          onProposed={() => {
            onProposed();
            shown.retry();
          }}
        />
      )}
    </section>
  );
}

interface OutcomeProps extends Shown {
  readonly preview: Preview;
  readonly onCreated: () => void;
}

function Outcome({ preview, onCreated, now, state }: OutcomeProps) {
  const { vote, failure, refusal, notKnownYet, block } = preview;
  const view = describeVote(vote, { now, scales: findScales([vote]), chainId: null, own: null });
  const [headline, rest] = describeNeeds(preview);
  const obstacle = failure ?? refusal;

  return (
    <>
      {obstacle != null && (
        <p class="problem" role="alert">
          {obstacle}
        </p>
      )}
      {preview.creation !== undefined && (
        <Creation creation={preview.creation} chainId={state.chainId} onCreated={onCreated} />
      )}
      <div class="does">
        <p class="label">What its calls do, as of {utc(block.time)}</p>
        {drawLines(view.effects)}
      </div>
      {drawLines(view.conditions)}
      <Notices of={[...view.alerts, ...view.loans, ...view.doubts]} />
      <p>
        <Badge {...view.standing} /> <b>{headline}</b> {rest}
      </p>
      <p>{describeDates(preview)}</p>
      <Folded title="Why this class">
        {drawLines([...view.findings.reasons, ...view.findings.score])}
        <p>Not known yet:</p>
        <div class="findings">{drawLines(notKnownYet)}</div>
      </Folded>
      <Folded title="All calls">
        <Calls calls={view.calls} />
      </Folded>
      <WhoIsWho addresses={view.addresses} />
      <ProposerText text={vote.text} />
    </>
  );
}
