import { useEffect, useState } from "preact/hooks";
import { ask, soon, useReading } from "./feeds.ts";
import type { Feed } from "./feeds.ts";
import { NO_RUN, firstHour, pastOf, stateAt, withLines } from "./run.ts";
import type { Line, Run } from "./run.ts";

const LIVE_MS = 700;
const HOUR_MS = 450;

export function useRun(): Feed {
  const [run, setRun] = useState<Run>(NO_RUN);
  /** Null: the newest. */
  const [chosen, setChosen] = useState<number | null>(null);
  const [isPlaying, setPlaying] = useState(false);
  const reading = useReading(LIVE_MS, (signal) => {
    let told = NO_RUN;
    let next = 0;
    return async () => {
      const path = `/api/run?from=${next}`;
      const { lines, isOver } = await ask<{ lines: readonly Line[]; isOver?: boolean }>(path, soon(signal));
      told = withLines(told, lines, isOver);
      if (next === 0 && told.isOver) setChosen(firstHour(told));
      if (lines.length > 0) setRun(told);
      next += lines.length;
      return !told.isOver;
    };
  });
  const last = run.hours.length - 1;
  const at = Math.min(chosen ?? last, last);
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => {
      if (at < last) setChosen(at + 1);
      else setPlaying(false);
    }, HOUR_MS);
    return () => {
      clearTimeout(timer);
    };
  }, [isPlaying, at, last]);
  return {
    ...reading,
    state: stateAt(run, at),
    now: run.hours[at]?.hour ?? 0,
    readPast: (name) => Promise.resolve(pastOf(name, run, at)),
    player: {
      run,
      at,
      isPlaying,
      isLive: !run.isOver && at === last,
      goTo: (hour) => {
        setPlaying(false);
        setChosen(hour >= last ? null : hour);
      },
      play: () => {
        if (!isPlaying && at >= last) setChosen(0);
        setPlaying(!isPlaying);
      },
    },
  };
}
