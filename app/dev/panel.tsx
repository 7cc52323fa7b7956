// The panel of `breakwater dev`. It is a bundle of its own, which no node serves.
import { render } from "preact";
import { useEffect, useState } from "preact/hooks";
import { messageOf } from "../../committee/lib/errors.ts";
import { MOST_PERCENT } from "../../scripts/dev/panel-types.ts";
import type { PanelAction, PanelNews, PanelState, PlayState } from "../../scripts/dev/panel-types.ts";
import { announceBlock } from "../new-block.ts";
import { announceWallet, post } from "./wallet.ts";

const readState = async (): Promise<PanelState> => (await (await fetch("/dev/state")).json()) as PanelState;

/** The vote that the page shows, if it shows one. */
const findShownVote = (): string | undefined => /^#\/vote\/(\w+)/.exec(location.hash)?.[1];

const PLAY_POLL_MS = 1_000;

function describePlay({ played, hours, isRunning, failure }: PlayState): string {
  if (failure !== undefined) return `August 2024 has stopped: ${failure}`;
  if (isRunning) return `August 2024, hour ${played} of ${hours}.`;

  return played < hours
    ? `August 2024 has stopped after ${played} ${played === 1 ? "hour" : "hours"}.`
    : "August 2024 is over. Markets shows what was lost, and Record what the nodes had forecast.";
}

function usePanel() {
  const [state, setState] = useState<PanelState | null>(null);
  const [news, setNews] = useState("");
  const [isBusy, setBusy] = useState(false);

  useEffect(() => {
    readState().then(setState, () => undefined);
  }, []);

  const isPlaying = state?.play?.isRunning === true;
  useEffect(() => {
    if (!isPlaying) return undefined;

    const timer = setInterval(() => void readState().then(setState, () => undefined), PLAY_POLL_MS);
    return () => {
      clearInterval(timer);
    };
  }, [isPlaying]);

  const play = state?.play;
  useEffect(() => {
    if (play === undefined || play.played === 0) return;

    setNews(describePlay(play));
    announceBlock(0);
  }, [play?.played, play?.isRunning]);

  const act = async (action: PanelAction): Promise<void> => {
    setBusy(true);
    setNews("Time passes, and the nodes are at work…");

    try {
      const answer = await post<PanelNews>("/dev/action", action);
      setState(await readState());
      setNews(answer.news);
      announceBlock(answer.block);
    } catch (error) {
      setNews(messageOf(error));
    } finally {
      setBusy(false);
    }
  };

  return { state, news, isBusy, act };
}

function Panel() {
  const { state, news, isBusy, act } = usePanel();
  const [chosen, setSymbol] = useState("WETH");
  const [typed, setTyped] = useState("-15");
  if (state === null) return null;

  const { assets, gaps = [], play } = state;
  const symbol = (assets.find((asset) => asset.symbol === chosen) ?? assets[0])?.symbol ?? "";
  const percent = Number.parseFloat(typed);
  const isStuck = assets.some((asset) => asset.symbol === symbol && asset.isStuck);
  const buttons: readonly (readonly [words: string, action: () => PanelAction])[] = [
    ["Move the price", () => ({ action: "move", symbol, percent })],
    isStuck
      ? ["Release the feed", () => ({ action: "release", symbol })]
      : ["Stick the feed", () => ({ action: "stick", symbol, percent })],
    ["Skip a day", () => ({ action: "skip-day" })],
    ["Skip to the vote's next stage", () => ({ action: "skip", vote: findShownVote() })],
  ];

  return (
    <details open={matchMedia("(min-width: 60rem)").matches}>
      <summary>Test chain: move a price or skip time</summary>
      <div class="controls">
        <label>
          Asset
          <select
            value={symbol}
            onChange={(event) => {
              setSymbol(event.currentTarget.value);
            }}
          >
            {assets.map((asset) => (
              <option key={asset.symbol}>{asset.symbol}</option>
            ))}
          </select>
        </label>
        <label>
          Change in %
          <input
            type="number"
            min={-MOST_PERCENT}
            max={MOST_PERCENT}
            value={typed}
            onInput={(event) => {
              setTyped(event.currentTarget.value);
            }}
          />
        </label>
        {buttons.map(([words, action]) => (
          <button key={words} type="button" disabled={isBusy} onClick={() => void act(action())}>
            {words}
          </button>
        ))}
        {play !== undefined && (
          <button
            type="button"
            disabled={isBusy}
            onClick={() => void act({ action: play.isRunning ? "stop" : "play" })}
          >
            {play.isRunning ? "Stop" : "Play"} August 2024
          </button>
        )}
      </div>
      {gaps.length > 0 && (
        <details>
          <summary class="small">Assets that cannot be moved or scored</summary>
          <ul class="small">
            {gaps.map((gap) => (
              <li key={gap}>{gap}</li>
            ))}
          </ul>
        </details>
      )}
      <p class="small" role="status">
        {news || "With a stuck feed the market's price changes, and the pool's price does not."}
      </p>
    </details>
  );
}

announceWallet();

const root = document.createElement("aside");
root.className = "dev";
root.ariaLabel = "Test chain";
document.body.prepend(root);
render(<Panel />, root);
