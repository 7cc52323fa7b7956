import { useEffect, useState } from "preact/hooks";
import type { HistoryState, PageState } from "../committee/page/types.ts";
import { useAnnouncedBlock } from "./new-block.ts";
import type { Run } from "./run.ts";

/** What all pages show, wherever it comes from. */
export interface Feed {
  /** Null until something was read. */
  readonly state: PageState | null;
  /** Unix seconds by the node's clock, or the hour that is played: a phone's own clock may be wrong. */
  readonly now: number;
  /** Why nothing new comes; null where all is well. */
  readonly trouble: string | null;
  readonly retry: () => void;
  readonly readPast: (marketId: string, signal: AbortSignal) => Promise<Past>;
  /** Null for a node. */
  readonly player: Player | null;
}

/** A feed from which something was read. */
export type Shown = Feed & { readonly state: PageState };

/** Whether what a node has told may no longer hold. A review and a run are of one moment, and say so. */
export function isOutdated({ state, now, trouble, player }: Shown): boolean {
  const isReview = state.committee.members === 0 && state.seatless === undefined;

  return player === null && (trouble !== null || (!isReview && now - state.block.time >= OLD_BLOCK_S));
}

/** A run that is played: live as it grows, or as a recording. */
export interface Player {
  readonly run: Run;
  readonly at: number;
  readonly isPlaying: boolean;
  /** Whether the newest hour is shown, and every new one after it. */
  readonly isLive: boolean;
  readonly goTo: (hour: number) => void;
  readonly play: () => void;
}

/** A market's scores and prices up to now. */
export type Past = Omit<HistoryState, "marketId">;

const ANSWER_MS = 8_000;
export const SILENT = "The node has not answered.";
/** From here on a chain has stopped, whatever its pace. */
export const OLD_BLOCK_S = 600;

/** By how many seconds the node's clock is ahead of this one, by its last answer. */
let ahead = 0;

/** @param body makes it a POST */
export async function ask<T>(path: string, signal: AbortSignal, body?: string): Promise<T> {
  const response = await fetch(path, { signal, ...(body !== undefined && { method: "POST", body }) });
  const json = (await response.json()) as T & { readonly error?: string };
  if (!response.ok) throw new Error(json.error ?? SILENT);
  const date = Date.parse(response.headers.get("date") ?? "");
  if (!Number.isNaN(date)) ahead = (date - Date.now()) / 1000;
  return json;
}

export const soon = (signal: AbortSignal): AbortSignal =>
  AbortSignal.any([signal, AbortSignal.timeout(ANSWER_MS)]);

/** What the node says is worth more than what a browser says of a broken connection. */
export const wordsOf = (error: unknown): string =>
  error instanceof Error && error.name === "Error" ? error.message : SILENT;

const WAS_HIDDEN = "This tab was hidden, and is asking the node again.";
/** What was read before a tab was hidden for so long no longer counts as current. */
const LONG_HIDDEN_MS = 30_000;
/** A retry often follows a transaction, whose block the node may see only a moment later. */
const FOLLOW_UP_MS = 2_500;

/**
 * Reads now, and again after each pause until a reading resolves with false. `retry` begins it anew, for whoever asks for
 * another try, and so does another `subject`. A hidden tab reads nothing until it is shown.
 */
export function useReading(
  pauseMs: number,
  begin: (signal: AbortSignal) => () => Promise<boolean>,
  subject: string | null = null,
): Pick<Feed, "trouble" | "retry"> {
  const [turn, setTurn] = useState(0);
  const [trouble, setTrouble] = useState<string | null>(null);
  useEffect(() => {
    const stop = new AbortController();
    const read = begin(stop.signal);
    let timer: ReturnType<typeof setTimeout> | undefined;
    // One lost answer is no news, unless it is the first.
    let isSilent = true;
    let nextPauseMs = turn === 0 ? pauseMs : Math.min(pauseMs, FOLLOW_UP_MS);

    const readOnceShown = (): void => {
      const hiddenAt = Date.now();
      const resume = (): void => {
        if (Date.now() - hiddenAt >= LONG_HIDDEN_MS) setTrouble(WAS_HIDDEN);
        void readOn();
      };

      document.addEventListener("visibilitychange", resume, { once: true, signal: stop.signal });
    };

    const readOn = async (): Promise<void> => {
      if (document.hidden) {
        readOnceShown();
        return;
      }

      let goesOn = true;
      try {
        goesOn = await read();
        isSilent = false;
        setTrouble(null);
      } catch (error) {
        if (stop.signal.aborted) return;
        if (isSilent) setTrouble(wordsOf(error));
        isSilent = true;
      }
      if (goesOn && !stop.signal.aborted) timer = setTimeout(() => void readOn(), nextPauseMs);
      nextPauseMs = pauseMs;
    };
    void readOn();
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [turn, subject]);
  return {
    trouble,
    retry: () => {
      setTurn((before) => before + 1);
    },
  };
}

const POLL_MS = 10_000;
const TICK_MS = 5_000;

/** A node, as it is now. */
export function useNode(): Feed {
  const [state, setState] = useState<PageState | null>(null);
  const [time, setTime] = useState(Date.now());
  const reading = useReading(POLL_MS, (signal) => async () => {
    setState(await ask<PageState>("/api/state?texts=none", soon(signal)));
    return true;
  });
  useAnnouncedBlock(reading.retry);
  useEffect(() => {
    const timer = setInterval(() => {
      setTime(Date.now());
    }, TICK_MS);
    return () => {
      clearInterval(timer);
    };
  }, []);
  // A test chain's clock may be far ahead.
  const now = Math.max(time / 1000 + ahead, state?.block.time ?? 0);
  return { ...reading, state, now, readPast, player: null };
}

export const askSoon = <T>(path: string, signal: AbortSignal): Promise<T> => ask(path, soon(signal));

const readPast: Feed["readPast"] = (marketId, signal) =>
  askSoon(`/api/history?market=${marketId}&days=30`, signal);

interface RouteReading<Answer> {
  readonly answer: Answer | null;
  readonly trouble: string | null;
}

/** The newest answer of a route that only one tab needs. A null path asks for nothing. */
export function useRoute<Answer>(path: string | null): RouteReading<Answer> {
  const [answer, setAnswer] = useState<Answer | null>(null);
  const { trouble, retry } = useReading(
    POLL_MS,
    (signal) => async () => {
      if (path !== null) setAnswer(await askSoon<Answer>(path, signal));
      return path !== null;
    },
    path,
  );
  useAnnouncedBlock(retry);

  return { answer, trouble };
}

/** Names the browser's tab. Null leaves that to another part of the page. */
export function useTitle(title: string | null): void {
  useEffect(() => {
    if (title !== null) document.title = `${title} · Breakwater`;
  }, [title]);
}
