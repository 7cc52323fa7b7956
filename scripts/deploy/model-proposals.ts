// What voters read of a proposal that tries or seats a model. Each text is Markdown whose first line is the title.
import type { ModelInput } from "./core.ts";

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
  models.map(({ cardUri, modelHash }) => `- The model of ${cardUri} has the hash ${modelHash}.`).join("\n");

export const describeTrial = (models: readonly ModelInput[]): string => `Try a new model in shadow

The forecasts of a model in shadow are rated on chain, and count in no score.

${listModels(models)}`;

/** The call that seats a model sets the whole committee, so the text lists everything that changes with it. */
export function describeSeating(models: readonly ModelInput[], before: Seating, after: Seating): string {
  const changes = listChanges(before, after);
  const title = changes.every(({ key }) => key === "modelHash")
    ? "Give a new model a seat in the committee"
    : "Seat a new model, and make other changes to the committee";

  return `${title}

The model's trial ends, and its forecasts count in the scores.

${listModels(models)}

The committee changes as follows.

${changes.map(({ name, from, to }) => `- ${name} changes from ${from} to ${to}.`).join("\n")}`;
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
