import { useEffect, useRef, useState } from "preact/hooks";
import type { CheckState } from "../committee/page/check-types.ts";
import type { Answer } from "../committee/page/findings.ts";
import type { ScoreState, VoteState } from "../committee/page/types.ts";
import type { CheckRequest } from "./check/steps.ts";
import type { CheckerMessage } from "./check/worker.ts";
import { ask, wordsOf } from "./feeds.ts";
import { chainName, chainOf } from "./network.ts";
import { read } from "./wallet.ts";
import type { Provider } from "./transaction.ts";
import { useWallet } from "./wallets.ts";

interface CheckProps {
  readonly chainId: number;
  readonly marketId: string;
  readonly score: ScoreState;
  readonly vote?: VoteState;
  /** Asks the node for its state again. */
  readonly onOutdated: () => void;
}

const LONGEST_MS = 40_000;

const WALLET_MS = 10_000;

/** Null where the wallet fails, or stays silent. */
const inTime = <Value,>(answer: Promise<Value>): Promise<Value | null> =>
  Promise.race([
    answer.catch(() => null),
    new Promise<null>((resolve) => setTimeout(resolve, WALLET_MS, null)),
  ]);

/** Why the chain cannot be asked; null where it can. Reading needs no account, so the wallet opens no window. */
async function whyNoWallet(wallet: Provider | undefined, chainId: number): Promise<string | null> {
  if (wallet === undefined) return "This browser has no wallet that could ask the chain.";
  const own = await inTime(chainOf(wallet));
  if (own === null) return "Your wallet does not answer.";
  return own === chainId ? null : `Your wallet is on ${chainName(own)}, this score on ${chainName(chainId)}.`;
}

/** Checks a score in this browser: it downloads the checker and the runtime of the models only when it is asked to. */
export function Check({ chainId, marketId, score, vote, onOutdated }: CheckProps) {
  const { wallet } = useWallet();
  const [findings, setFindings] = useState<readonly Answer[]>([]);
  const [isRunning, setRunning] = useState(false);
  const worker = useRef<Worker | null>(null);
  /** A result stands only as long as the page shows what was checked. */
  const checked = JSON.stringify([marketId, score.observedAt, score.scoreBps, vote && wordsShown(vote)]);
  const turn = useRef(0);
  useEffect(() => {
    setFindings([]);
    setRunning(false);
    return () => {
      turn.current += 1;
      worker.current?.terminate();
    };
  }, [checked]);
  const add = (finding: Answer) => {
    setFindings((before) => [...before, finding]);
  };
  const end = (why?: string) => {
    if (why !== undefined) add({ isFine: false, text: why });
    worker.current?.terminate();
    setRunning(false);
  };
  const listen = ({ data, ports: [port] }: MessageEvent<CheckerMessage>) => {
    if (data === null) end();
    else if ("text" in data) add(data);
    else if (wallet !== undefined)
      void inTime(read(wallet, data)).then((answer) => port?.postMessage(answer));
  };
  const start = async () => {
    const own = turn.current;
    setRunning(true);
    setFindings([]);
    try {
      const check = await ask<CheckState>(`/api/check?market=${marketId}`, AbortSignal.timeout(LONGEST_MS));
      const noWallet = await whyNoWallet(wallet, chainId);
      if (own !== turn.current) return;
      if (check.header.observedAt > score.observedAt) {
        onOutdated();
        throw new Error("The node has a newer report than this page shows. Check again in a moment.");
      }
      worker.current = new Worker("/checker.js", { type: "module" });
      worker.current.onmessage = listen;
      worker.current.onerror = () => {
        end("Your browser could not start the check.");
      };
      worker.current.postMessage({
        check,
        chainId,
        marketId,
        score,
        vote: vote ?? null,
        noWallet,
      } satisfies CheckRequest);
    } catch (error) {
      end(wordsOf(error));
    }
  };
  return (
    <section class="check">
      <button type="button" class="quiet" disabled={isRunning} onClick={() => void start()}>
        {isRunning ? "Checking..." : "Check this score"}
      </button>
      <div aria-live="polite">
        {!isRunning && findings.length > 0 && (
          <p>
            <b>{verdictOf(findings)}</b>
          </p>
        )}
        <ol>
          {findings.map(({ isFine, text }) => (
            <li key={text} class={isFine === false ? "problem" : ""}>
              <b>{isFine === null ? "Open:" : isFine ? "Right:" : "Failed:"}</b> {text}
            </li>
          ))}
        </ol>
      </div>
    </section>
  );
}

const wordsShown = ({ title, text, does, calls, why, unchecked, names, risk }: VoteState) => [
  title,
  text,
  does,
  calls,
  why,
  unchecked,
  names,
  risk,
];

function verdictOf(findings: readonly Answer[]): string {
  if (findings.some(({ isFine }) => isFine === false)) return "The check failed. Do not rely on this page.";
  return findings.every(({ isFine }) => isFine)
    ? "Every step is right."
    : "No step failed, but some points stay open.";
}
