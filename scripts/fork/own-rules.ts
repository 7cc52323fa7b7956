import { z } from "zod";
import { ownRulesSchema } from "../../committee/jobs/tripwires/own-rules/rule.ts";
import type { OwnRule } from "../../committee/jobs/tripwires/own-rules/rule.ts";
import { readJsonFile } from "../../committee/lib/json-file.ts";
import type { System } from "./system.ts";

const recordSchema = z.object({ ownRules: ownRulesSchema.default([]) });

export const readOwnRules = (recordFile: string): readonly OwnRule[] =>
  recordSchema.parse(readJsonFile(recordFile).json).ownRules;

/** The system whose nodes run the DAO's own rules on the forked chain. It warns of each rule on another chain. */
export function addOwnRules(system: System): System {
  const { fork, recordFile, committee, warnings } = system;
  const rules = readOwnRules(recordFile);
  const isHere = ({ chainId = fork.source.chainId }: OwnRule): boolean => chainId === fork.source.chainId;

  // The fork has an id of its own.
  const ownRules = rules.filter(isHere).map((rule) => ({ ...rule, chainId: undefined }));
  const leftOut = rules
    .filter((rule) => !isHere(rule))
    .map(({ name }) => `The rule "${name}" does not run here, because it watches another chain.`);

  return { ...system, committee: { ...committee, ownRules }, warnings: [...warnings, ...leftOut] };
}
