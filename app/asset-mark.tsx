// Our own drawings on a disc of 24 units. A mark goes by the token's name, so it proves nothing about the token.

const ETHER = "M12 4.5 7.5 12l4.5 2.7 4.5-2.7zM7.5 15l4.5 4.5 4.5-4.5";
const DOLLAR =
  "M15 9c-.4-1.2-1.6-1.8-3-1.8S9 8 9 9.5c0 3.3 6 1.7 6 5 0 1.5-1.5 2.3-3 2.3S9.3 16.2 9 15M12 5v14";

type Drawing = readonly [name: RegExp, colour: string, path: string];

/** The first that fits counts. */
const DRAWINGS: readonly Drawing[] = [
  [/^W?ETH$/i, "#4a5bbf", ETHER],
  [/^w?stETH$/i, "#0a7cc0", ETHER],
  [/ETH/i, "#7a4fb5", ETHER],
  [/BTC/i, "#c46a08", "M9 7v10h4.3a2.5 2.5 0 0 0 0-5H9h3.8a2.5 2.5 0 0 0 0-5zM11 5v2m0 10v2m2.2-14v2m0 10v2"],
  [/DAI/i, "#a87608", "M8.5 7v10H12a5 5 0 0 0 0-10zM6 10.7h12M6 13.3h12"],
  [/USDT/i, "#17806a", "M7 7.5h10M12 7.5V18M7.5 12c2 1.3 7 1.3 9 0"],
  [/USDC/i, "#2467b8", DOLLAR],
  [/USD|GHO|FRAX/i, "#4d6b3c", DOLLAR],
  [/EUR/i, "#28489c", "M16 8a5 5 0 1 0 0 8M6 10.7h7M6 13.3h7"],
  [/^LINK$/i, "#2a50cc", "m12 5.5 5.6 3.25v6.5L12 18.5l-5.6-3.25v-6.5z"],
];

/** Each takes white lettering. */
const COLOURS = ["#8a3a6b", "#2f6f73", "#6b5a2a", "#55508f", "#8f4630", "#3d5f80"];

/** A token without a drawing gets its first letter, on a colour that follows from its name. */
export function AssetMark({ name }: { readonly name: string }) {
  const [, colour, path] = DRAWINGS.find(([pattern]) => pattern.test(name)) ?? [];
  const letters = Array.from(name);
  const sum = letters.reduce((total, letter) => total + letter.charCodeAt(0), 0);

  return (
    <svg class="asset-mark" viewBox="0 0 24 24" aria-hidden="true">
      <circle cx="12" cy="12" r="12" fill={colour ?? COLOURS[sum % COLOURS.length]} />
      {path === undefined ? (
        <text x="12" y="16.5">
          {letters[0]?.toUpperCase()}
        </text>
      ) : (
        <path d={path} />
      )}
    </svg>
  );
}
