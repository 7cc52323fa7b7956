// Draws the walk's next step from those that the chain allows.
import type { Random } from "../../../scripts/simulation/random.ts";
import type { Actor } from "./actor.ts";
import type { Facts, VoteFacts } from "./facts.ts";

export const KINDS = [
  "vote",
  "propose",
  "skip",
  "queue",
  "execute",
  "move",
  "stick",
  "release",
  "lift",
  "restart",
  "write-off",
  "protect",
  "revoke",
] as const;
export type Kind = (typeof KINDS)[number];

export interface Step {
  readonly kind: Kind;
  /** What it does, for the report of a failure. */
  readonly title: string;
  /** The vote that a skip is for. */
  readonly vote?: bigint;
  /** Resolves with the panel's news, if it uses the panel. */
  readonly take: (actor: Actor) => Promise<unknown>;
}

/** What the next step depends on. */
export interface Situation {
  readonly facts: Facts;
  readonly stuck: readonly string[];
  readonly taken: readonly Step[];
}

type Choices<T> = readonly (readonly [choice: T, weight: number])[];

const DAY_S = 86_400;
/** The loan's collateral is drawn most often, since its price matters to every screen. */
const ASSETS: Choices<string> = [
  ["WETH", 7],
  ["WBTC", 1],
  ["wstETH", 1],
  ["LINK", 1],
];
const RAISED_LTVS: Readonly<Record<string, number>> = { WETH: 81, WBTC: 76, wstETH: 79, LINK: 67 };
/** A kind that was not taken yet is so many times as likely, so that a short walk has every kind. */
const NEW_KIND_WEIGHT = 8;

const isWinning = (vote: VoteFacts): boolean =>
  vote.for > vote.against && vote.for + vote.abstain >= vote.quorum;
const isOpenToVisitor = (vote: VoteFacts): boolean => vote.state === "active" && !vote.hasVisitorVoted;

function listVotes({ facts }: Situation): Choices<Step> {
  const buttons: Choices<string> = [
    ["Vote for", 1.6],
    ["Vote against", 0.2],
    ["Abstain", 0.2],
  ];

  return facts.votes
    .filter(isOpenToVisitor)
    .flatMap((vote) =>
      buttons.map(([button, weight]): [Step, number] => [
        { kind: "vote", title: `${button}: “${vote.title}”`, take: (actor) => actor.send(vote, button) },
        weight,
      ]),
    );
}

/** Skips that lead to an execution are the likeliest, or few walks would reach one. */
function weighSkip(vote: VoteFacts, now: number): number {
  if (vote.state === "pending") return 2;
  if (vote.state === "active") return isWinning(vote) ? 3 : 0.1;

  return vote.state === "queued" && (vote.executableAt > now || vote.doesConditionHold === false) ? 6 : 0;
}

const listSkips = ({ facts }: Situation): Choices<Step> =>
  facts.votes.map((vote) => [
    { kind: "skip", title: `Skip for “${vote.title}”`, vote: vote.id, take: (actor) => actor.skipTo(vote) },
    weighSkip(vote, facts.now),
  ]);

const listExecutions = ({ facts }: Situation): Choices<Step> =>
  facts.votes.flatMap((vote): Choices<Step> => [
    [
      { kind: "queue", title: `Queue “${vote.title}”`, take: (actor) => actor.send(vote, "Queue") },
      vote.state === "succeeded" ? 6 : 0,
    ],
    [
      { kind: "execute", title: `Execute “${vote.title}”`, take: (actor) => actor.send(vote, "Execute") },
      vote.isExecutable ? 6 : 0,
    ],
  ]);

function listProposals({ facts, taken }: Situation, symbol: string): Choices<Step> {
  const raise = `${symbol}'s LTV to ${RAISED_LTVS[symbol]!} %`;
  const liftings = facts.markets
    .filter(({ isFrozen }) => isFrozen)
    .map(({ symbol: frozen }) => [`unfreeze ${frozen}\nrestore ${frozen}'s LTV`, 0.4] as const);
  const texts: Choices<string> = [
    [`${raise} if its score is below 30 %`, 0.6],
    [raise, 0.2],
    // The nodes put this one between the lowest class and the highest.
    ["LINK's supply cap to no limit", 0.2],
    ...liftings,
  ];

  return texts.map(([text, weight]) => {
    const title = `Proposal ${taken.length + 1}`;
    const take = (actor: Actor): Promise<void> => actor.propose(`# ${title}\n${text}\n`);

    return [{ kind: "propose", title: `Make “${title}”: ${text.replace("\n", ", ")}`, take }, weight];
  });
}

function listPriceChanges({ facts, stuck }: Situation, symbol: string, random: Random): Choices<Step> {
  // Falls alone would leave a loan that can only be liquidated.
  const isRise = random.uniform() < (facts.loan.healthAtReference < 1.1 ? 0.8 : 0.2);
  const percent = Math.round(random.between(12, 18)) * (isRise ? 1 : -1);

  const toStep = (kind: Kind, button: string, asset: string, by?: number): Step => ({
    kind,
    title: `${button} of ${asset}${by === undefined ? "" : `, by ${by} %`}`,
    take: (actor) => actor.changeFeed(button, asset, by),
  });

  // While LINK's feed is stuck nobody is liquidated, so its tightest loans are under water when it reports again.
  const writeOff: Step = {
    kind: "write-off",
    title: "Stick the feed of LINK, by -40 %, and release it",
    take: async (actor) => {
      await actor.changeFeed("Stick the feed", "LINK", -40);
      return actor.changeFeed("Release the feed", "LINK");
    },
  };

  return [
    [writeOff, stuck.includes("LINK") ? 0 : 0.2],
    [toStep("move", "Move the price", symbol, percent), 1],
    [toStep("stick", "Stick the feed", symbol, percent), stuck.includes(symbol) ? 0 : 0.5],
    ...stuck.map(
      (asset) => [toStep("release", "Release the feed", asset), asset === "wstETH" ? 0.2 : 1] as const,
    ),
  ];
}

/** Nodes would freeze again at once while the feed is stuck. wstETH is priced by the feed of WETH. */
function listIncidentSteps({ facts, stuck }: Situation): Choices<Step> {
  const isSound = (symbol: string): boolean =>
    !stuck.includes(symbol) && !(symbol === "wstETH" && stuck.includes("WETH"));
  const liftings = facts.markets
    .filter(({ symbol, isFrozen }) => isFrozen && isSound(symbol))
    .map(({ symbol }): [Step, number] => [
      { kind: "lift", title: `Lift the freeze of ${symbol}`, take: (actor) => actor.lift(symbol) },
      0.5,
    ]);

  return [
    ...liftings,
    [
      {
        kind: "restart",
        title: "Restart the node that serves the page",
        take: (actor) => actor.restartNode(),
      },
      stuck.length > 0 ? 0.5 : 0,
    ],
  ];
}

function listProtections({ facts: { now, loan } }: Situation): Choices<Step> {
  const protect = (days: number): Step => ({
    kind: "protect",
    title: `Protect the loan for ${days} days`,
    take: (actor) => actor.protect(now + days * DAY_S),
  });
  const isProtected = loan.hasTerms && loan.obstacles.length === 0;

  return [
    [protect(365), isProtected ? 0.1 : 0.5],
    [protect(2), isProtected ? 0.1 : 0.5],
    [
      { kind: "revoke", title: "Revoke the terms", take: (actor) => actor.revokeTerms() },
      loan.hasTerms ? 0.7 : 0,
    ],
    [
      { kind: "revoke", title: "Revoke the allowance", take: (actor) => actor.revokeAllowance() },
      loan.hasTerms ? 0.3 : 0,
    ],
  ];
}

export function drawStep(situation: Situation, random: Random): Step {
  const symbol = random.pick(ASSETS);
  const possible = [
    ...listVotes(situation),
    ...listSkips(situation),
    ...listExecutions(situation),
    ...listProposals(situation, symbol),
    ...listPriceChanges(situation, symbol, random),
    ...listIncidentSteps(situation),
    ...listProtections(situation),
  ].filter(([, weight]) => weight > 0);

  const isNew = (step: Step): boolean => !situation.taken.some(({ kind }) => kind === step.kind);
  return random.pick(
    possible.map(([step, weight]) => [step, isNew(step) ? weight * NEW_KIND_WEIGHT : weight]),
  );
}
