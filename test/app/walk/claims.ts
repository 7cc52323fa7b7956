// What a screen claims in its visible text. This is the only file of the walk that knows the screens' sentences.
// Apart from Markets, it also understands those of release 0.6.0, so that the walk can be tried on a web app with known faults.

/** Null where the text says nothing of it. */
export type Claim = string | null;

export type VoteClaims = Readonly<
  Record<
    | "quorum"
    | "normalQuorum"
    | "for"
    | "against"
    | "withoutGate"
    | "extraDays"
    | "possibleExtraDays"
    | "executableAt"
    | "condition"
    | "ltvAsset"
    | "ltvBefore"
    | "ltvAsOf",
    Claim
  >
>;
export type MarketClaims = Readonly<Record<"ltv" | "frozen" | "change" | "supplied" | "supplyCap", Claim>>;
export type PoolClaims = Readonly<
  Record<
    "verdict" | "supplied" | "borrowed" | "judged" | "liquidated" | "badDebt" | "explainedFreezes",
    Claim
  >
>;
export type LoanClaims = Readonly<Record<"health" | "healthAtReference" | "protection" | "chance", Claim>>;
export type PanelClaims = Readonly<Record<"executable" | "defeatedByGate", Claim>>;

/** Every different thing that the patterns capture, so that a text which contradicts itself agrees with no fact. */
function find(text: string, ...patterns: readonly RegExp[]): Claim {
  const plain = text.replaceAll(/\s+/g, " ");
  const found = patterns.flatMap((pattern) => [...plain.matchAll(new RegExp(pattern, "g"))]);

  return [...new Set(found.map((match) => match[1]))].sort().join(" and ") || null;
}

/** Of a vote's card or page. */
export const readVoteClaims = (text: string): VoteClaims => ({
  quorum: find(text, /Need(?:s|ed) ([\d,]+) votes/, /Quorum ([\d,]+)/, /count towards the ([\d,]+) that/),
  normalQuorum: find(text, /votes instead of ([\d,]+)/, /Normal ([\d,]+)/, /without that, ([\d,]+) would do/),
  // The tally stands before the list of voters, whose rows read alike.
  for: find(text, /^.*?For ([\d,]*\d)/),
  against: find(text, /^.*?Against ([\d,]*\d)/),
  withoutGate: find(
    text,
    /Without the gate, this would have (passed)/,
    /would have (failed) without the gate/,
  ),
  extraDays: find(text, /waits (\d+) days? longer/),
  possibleExtraDays: find(text, /may wait up to (\d+) days? longer/),
  executableAt: find(text, /(?:Can be executed from|at the earliest) (\d+ \w+, \d\d:\d\d) UTC/),
  condition: find(text, /condition (?:on \w+ )?(holds|fails)/),
  ltvAsset: find(text, /Changes the LTV of (\w+) from/),
  ltvBefore: find(text, /Changes the LTV of \w+ from ([\d.]+) %/),
  ltvAsOf: find(text, /What its calls d\w+, as of (\d+ \w+, \d\d:\d\d) UTC/),
});

/** Of an asset's card in Markets. */
export const readMarketClaims = (text: string): MarketClaims => ({
  ltv: find(text, /LTV ([\d.]+) %/),
  frozen: find(text, /(Frozen)/),
  change: find(text, /([−+]?[\d.]+) % in a day/),
  supplied: find(text, /Supplied USD (\S+)/),
  supplyCap: find(text, /Supply cap (\d+) % used/),
});

/** Of the first screen of Markets. */
export const readPoolClaims = (text: string): PoolClaims => ({
  verdict: find(text, /The pool (is calm|is in danger|needs attention)/),
  supplied: find(text, /Supplied USD (\S+)/),
  borrowed: find(text, /Borrowed USD (\S+)/),
  judged: find(text, /All of the debt was judged \((\d+) loans/),
  liquidated: find(text, /Liquidated, USD (\S+ \S+ \S+)/),
  badDebt: find(text, /Bad debt, USD (\S+ \S+ \S+)/),
  explainedFreezes: find(text, /(\w+) is frozen Since \d/),
});

export type LossClaims = ReturnType<typeof readLossClaims>;

export const readLossClaims = (text: string) => ({
  none: find(text, /(Nothing) was liquidated/),
  liquidations: find(text, /Liquidations: (\d+ \S+ \S+)/),
  repayments: find(text, /Early repayments: (\d+ \S+ \S+)/),
  writtenOff: find(text, /Written off (\S+)/),
  unpaid: find(text, /USD ([\d,]+) of written-off debt is unpaid/),
});

export function readLoanClaims(text: string): LoanClaims {
  const hindered = find(text, /([Tt]erms do not protect|terms protect a part|Terms are set)/);
  const verdicts = [find(text, /This loan is (protected|not protected)\./), hindered && "hindered"];

  return {
    health: find(text, /Health (\d+\.\d\d|above 100)/),
    healthAtReference: find(text, /Health at the reference price (\d+\.\d\d|above 100)/),
    protection: verdicts.filter((verdict) => verdict !== null).join(" and ") || null,
    chance: find(text, /(chance) that its collateral falls/),
  };
}

/** Of one alert. */
export const readAlertClaims = (text: string) => ({
  symbol: find(text, /^(?:The alert for|Alert for) (\w+)/, /^(\w+) was frozen/),
  rule: find(text, /^[^(]*\(([\w-]+),/),
  begun: find(text, /^[^(]*\([\w-]+, (.+?) UTC/),
  ended: find(text, /^The alert for \w+ has (ended)/),
  frozen: find(text, /^\w+ was (frozen)/, /The market is (frozen)/),
});

export type AlertClaims = ReturnType<typeof readAlertClaims>;

/** Of the panel's news. */
export const readPanelClaims = (text: string): PanelClaims => ({
  executable: find(text, /This vote (can) be executed now/),
  defeatedByGate: find(text, /“([^”]*)” failed only because of the gate/),
});
