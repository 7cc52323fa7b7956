/** What GET /dev/state answers. */
export interface PanelState {
  readonly assets: readonly { readonly symbol: string; readonly isStuck: boolean }[];
  /** On a fork: the assets that cannot be moved or scored, a sentence each. */
  readonly gaps?: readonly string[];
  /** Of the crash of August 2024. A fork has none. */
  readonly play?: PlayState;
}

export interface PlayState {
  /** Of so many hours. */
  readonly played: number;
  readonly hours: number;
  readonly isRunning: boolean;
  /** Why it has stopped by itself before its end. */
  readonly failure?: string;
}

/** What POST /dev/action takes. `percent` moves the market's price, and `vote` is a proposal's id or market id. */
export type PanelAction =
  | { readonly action: "move" | "stick"; readonly symbol: string; readonly percent: number }
  | { readonly action: "release"; readonly symbol: string }
  | { readonly action: "restart"; readonly node: number }
  | { readonly action: "skip-day" | "play" | "stop" }
  | { readonly action: "skip"; readonly vote?: string | undefined };

/** What it answers once the nodes have reacted. */
export interface PanelNews {
  readonly news: string;
  readonly block: number;
}

/** The most that one action moves a price by. */
export const MOST_PERCENT = 40;
