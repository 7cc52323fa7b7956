// The parameters that earlier releases wrote, in today's terms.
import { z } from "zod";

export const PARAMETERS_VERSION = 2;

const guardian = z.looseObject({
  rungs: z.record(z.string(), z.looseObject({}).nullable()),
});

/** What the migration reads and changes of a file without a version. */
const unversioned = z.looseObject({
  version: z.undefined().optional(),
  committee: z.looseObject({ faults: z.int().positive() }),
  steward: z.record(z.string(), z.looseObject({})),
  guardian: z.record(z.string(), guardian),
  pool: z.looseObject({ guardian }).optional(),
});

interface Migrated {
  readonly json: unknown;
  /** A sentence for each value that counts otherwise than it is written. */
  readonly notices: readonly string[];
}

/** A file without a version may ask for more members than a quorum, which its deployment never did. */
function lowerToQuorum(parameters: z.infer<typeof unversioned>): Migrated {
  const quorum = 2 * parameters.committee.faults + 1;
  const notices = new Set<string>();
  const lower = (holder: Record<string, unknown>, key: string, name: string): void => {
    const value = holder[key];
    if (typeof value !== "number" || value <= quorum) return;

    notices.add(
      `${name} is ${value} in the file, and counts as ${quorum}: a policy may ask for 2f + 1 members at most.`,
    );
    holder[key] = quorum;
  };

  for (const [symbol, policy] of Object.entries(parameters.steward))
    lower(policy, "minContributorsToLoosen", `steward.${symbol}.minContributorsToLoosen`);

  const guardians = [...Object.values(parameters.guardian), parameters.pool?.guardian];
  for (const rung of guardians.flatMap((one) => Object.values(one?.rungs ?? {})))
    if (rung !== null) lower(rung, "minContributors", "minContributors of a guardian's rung");

  return { json: parameters, notices: [...notices] };
}

/** Brings parameters into today's form. What is in no earlier form stays as it is, so that the schema can say what is wrong. */
export function migrateParameters(json: unknown): Migrated {
  const isEarlier = unversioned.safeParse(json).success;

  // A copy keeps the order of the file's keys, which a schema's result would not.
  return isEarlier
    ? lowerToQuorum(structuredClone(json) as z.infer<typeof unversioned>)
    : { json, notices: [] };
}
