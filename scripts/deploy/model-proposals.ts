// What voters read of a proposal that tries or seats a model. Each text is Markdown whose first line is the title.
import type { ModelInput } from "./core.ts";
import type { Step } from "./plan.ts";

/** All that `Committee.configure` sets. */
export interface Seating {
  readonly members: readonly Readonly<Record<"signer" | "operator" | "modelHash" | "weightBps", unknown>>[];
  readonly faults: unknown;
  readonly minModels: unknown;
  readonly minOperators: unknown;
}

const MEMBER_KEYS = ["modelHash", "signer", "operator", "weightBps"] as const;
const RULE_KEYS = ["faults", "minModels", "minOperators"] as const;

const listModels = (models: readonly ModelInput[]): string =>
  models.map(({ cardUri, modelHash }) => `- The model ${modelHash} is described in ${cardUri}.`).join("\n");

export const describeTrial = (models: readonly ModelInput[]): string => `Try a new model in shadow

The forecasts of a model in shadow are rated on chain, and count in no score.

${listModels(models)}`;

/**
 * The call that seats a model sets the whole committee, so the text lists everything that changes with it. Undefined if no
 * seat's model changes.
 * @param models all that the committee has afterwards
 */
export function describeSeating(
  models: readonly ModelInput[],
  before: Seating,
  after: Seating,
): string | undefined {
  const changes = listChanges(before, after);
  const seated = models.filter(({ modelHash }) => changes.some(({ to }) => to === modelHash.toLowerCase()));
  if (seated.length === 0) return undefined;

  const title = changes.every(({ key }) => key === "modelHash")
    ? "Give a new model a seat in the committee"
    : "Seat a new model, and make other changes to the committee";

  return `${title}

The forecasts of a model with a seat count in the scores.

${listModels(seated)}

The committee changes as follows.

${changes.map(({ name, from, to }) => `- ${name} changes from ${from} to ${to}.`).join("\n")}`;
}

/** The texts of these steps, each once, and each under its title as a heading. */
export const listSections = (steps: readonly Pick<Step, "description">[]): readonly string[] =>
  [...new Set(steps.flatMap(({ description }) => description ?? []))].map((text) => `## ${text}`);

/** The text of a whole proposal, which names its other steps too. Undefined if no step is about a model. */
export function describeModelProposal(
  steps: readonly Pick<Step, "title" | "description">[],
): string | undefined {
  const sections = listSections(steps);
  if (sections.length === 0) return undefined;

  const others = new Set(
    steps.flatMap(({ title, description }) => (description === undefined ? `- ${title}.` : [])),
  );
  if (sections.length === 1 && others.size === 0) return steps[0]?.description;

  const rest = others.size === 0 ? [] : [`## What else this proposal does\n\n${[...others].join("\n")}`];
  return ["Change the committee's models, and make other changes", ...sections, ...rest].join("\n\n");
}

function listChanges(before: Seating, after: Seating) {
  const show = (value: unknown = "nothing"): string => String(value).toLowerCase();

  const rules = RULE_KEYS.map((key) => ({
    key,
    name: `\`${key}\``,
    from: show(before[key]),
    to: show(after[key]),
  }));
  const seats = Array.from({ length: Math.max(before.members.length, after.members.length) }, (_, member) =>
    MEMBER_KEYS.map((key) => ({
      key,
      name: `Member ${member}'s \`${key}\``,
      from: show(before.members[member]?.[key]),
      to: show(after.members[member]?.[key]),
    })),
  );

  return [...rules, ...seats.flat()].filter(({ from, to }) => from !== to);
}
