import { Fold } from "./chart.tsx";

/** The field's words that a reader may not know. */
const TERMS: readonly (readonly [found: RegExp, name: string, meaning: string])[] = [
  [/\bLTV\b/, "LTV", "loan-to-value, the most that can be borrowed as a share of the collateral's value"],
  [/parked/, "Parked LTV", "the LTV that Aave keeps aside while it is 0 %"],
  [
    /liquidation threshold/,
    "Liquidation threshold",
    "the share of the collateral's value from which a loan can be liquidated",
  ],
  [/eMode/, "eMode", "a group of related assets with higher limits"],
  [/\bspread\b|±/, "Spread (±)", "how far the nodes' scores lie apart, added as a margin of safety"],
  [/quorum/, "Quorum", "the votes that a proposal needs to count"],
  [/timelock/, "Timelock", "the contract that carries out what was voted, after a wait"],
];

/** Explains the terms that some texts use, but not those that the texts in `earlier` have used. */
export function Terms({
  of,
  earlier = [],
}: {
  readonly of: readonly string[];
  readonly earlier?: readonly string[];
}) {
  const used = TERMS.filter(([found]) => found.test(of.join(" ")) && !found.test(earlier.join(" ")));
  if (used.length === 0) return null;
  return (
    <ul class="terms">
      {used.map(([, name, meaning]) => (
        <li key={name}>
          <dfn>{name}</dfn>: {meaning}.
        </li>
      ))}
    </ul>
  );
}

/** The same, opened on demand. */
export const FoldedTerms = ({ of }: { readonly of: readonly string[] }) => (
  <Fold title="What the terms mean">{() => <Terms of={["quorum", ...of]} />}</Fold>
);
