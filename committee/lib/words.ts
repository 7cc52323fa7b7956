/** `12.3 %` of basis points. */
export const percent = (bps: number): string => `${(bps / 100).toFixed(1)} %`;

/** With a capital and a full stop; a reason may be a whole sentence already. */
export const sentence = (text: string): string =>
  `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? "" : "."}`;

/** Of `condition && sentence`, the sentences whose condition holds. */
export const trueOf = (claims: readonly (string | false)[]): string[] =>
  claims.filter((claim) => claim !== false);

/** `  +1.2 %`, eight characters wide. */
export const signedPercent = (bps: number): string =>
  `${bps < 0 ? "-" : "+"}${percent(Math.abs(bps))}`.padStart(8);

/** `$1,234`. */
export const dollars = (usd: number): string => `$${Math.round(usd).toLocaleString("en-US")}`;

/** The scores of one asset: the chance that its price falls, that the pool loses money on loans against it, of a depeg, of a dry reserve. */
export const RISK_NAMES = {
  price: "fall risk",
  pool: "loss risk",
  peg: "depeg risk",
  liquidity: "liquidity risk",
} as const;

/** What steward or guardian did, as the page, the terminal and the log say it. */
export const actInWords = ({ what, why }: Readonly<Record<"what" | "why", string>>): string =>
  sentence(`${what}: ${why}`);
