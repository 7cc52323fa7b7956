import { useEffect, useRef, useState } from "preact/hooks";
import type { CheckState } from "../committee/page/check-types.ts";
import type { Answer } from "../committee/page/findings.ts";
import type { ScoreState, VoteState } from "../committee/page/types.ts";
import type { ShownMarket } from "./check/market.ts";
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
  readonly market?: ShownMarket;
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
export function Check({ chainId, marketId, score, vote, market, onOutdated }: CheckProps) {
  const { wallet } = useWallet();
  const [findings, setFindings] = useState<readonly Answer[]>([]);
  /** Why the check did not come to its end. That is no finding about the score. */
  const [obstacle, setObstacle] = useState<string | null>(null);
  const [isRunning, setRunning] = useState(false);
  const worker = useRef<Worker | null>(null);
  /** A result stands only as long as the page shows what was checked. */
  const checked = JSON.stringify([
    marketId,
    score.observedAt,
    score.scoreBps,
    score.spreadBps,
    vote && wordsShown(vote),
    market && figuresShown(market),
  ]);
  const turn = useRef(0);
  useEffect(() => {
    setFindings([]);
    setObstacle(null);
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
    if (why !== undefined) setObstacle(why);
    worker.current?.terminate();
    setRunning(false);
  };
  const listen = ({ data, ports: [port] }: MessageEvent<CheckerMessage>) => {
    if (data === null) end();
    else if ("obstacle" in data) end(data.obstacle);
    else if ("text" in data) add(data);
    else if (wallet !== undefined)
      void inTime(read(wallet, data)).then((answer) => port?.postMessage(answer));
  };
  const start = async () => {
    const own = turn.current;
    setRunning(true);
    setObstacle(null);
    setFindings([]);
    try {
      const check = await ask<CheckState>(`/api/check?market=${marketId}`, AbortSignal.timeout(LONGEST_MS));
      const noWallet = await whyNoWallet(wallet, chainId);
      if (own !== turn.current) return;
      if (check.header.observedAt > score.observedAt) {
        onOutdated();
        throw new Error("The node has a newer report than this page shows. Check again in a moment.");
      }
      if (check.header.observedAt < score.observedAt)
        throw new Error("The node has only an older report than this page shows. Check again in a moment.");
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
        market,
        noWallet,
      } satisfies CheckRequest);
    } catch (error) {
      if (own === turn.current) end(wordsOf(error));
    }
  };
  return (
    <section class="check">
      <button type="button" class="quiet" disabled={isRunning} onClick={() => void start()}>
        {isRunning ? "Checking..." : "Check this score"}
      </button>
      <div aria-live="polite">
        {!isRunning && (findings.length > 0 || obstacle !== null) && (
          <p>
            <b>{verdictOf(findings, obstacle)}</b> {obstacle}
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

const figuresShown = ({ fallBps, members, movedBy, baselineBps, pool }: ShownMarket): unknown[] => [
  fallBps,
  members,
  movedBy,
  baselineBps,
  pool,
];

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

function verdictOf(findings: readonly Answer[], obstacle: string | null): string {
  if (findings.some(({ isFine }) => isFine === false)) return "The check failed. Do not rely on this page.";
  if (obstacle !== null) return "The score could not be checked, so it is neither right nor wrong yet.";

  return findings.every(({ isFine }) => isFine)
    ? "Every step is right."
    : "No step failed, but some points stay open.";
}
