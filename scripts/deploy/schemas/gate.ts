// The parameters of a risk gate without a lending pool.
import { basename } from "node:path";
import { ZeroAddress, getAddress } from "ethers";
import { z } from "zod";
import { readJsonFile } from "../../../committee/lib/json-file.ts";
import type { JsonFile } from "../../../committee/lib/json-file.ts";
import { contactSchema } from "../../../committee/lib/member-file.ts";
import { address, integer } from "../../../committee/lib/schema.ts";
import { RULES_HASH } from "../../../committee/proposals/rules-hash.ts";
import { cancellerSchema, findCancellerProblems } from "./canceller.ts";
import { MARKET_KEYS, committeeOf, schema as schemaWithPool } from "../network-parameters.ts";
import { ParametersError, parseWith } from "../../planning/parameters.ts";
import { whole } from "../../planning/schemas/policies.ts";
import { replacesSchema } from "./replaces.ts";

const MOST_MEMBERS = 31;
/** `QuorumReports.MAX_AGE_LIMIT`. */
const LONGEST_AGE = 604_800;

export const account = address
  .transform(getAddress)
  .refine((given) => given !== ZeroAddress, "must not be the zero address");

const memberSchema = z.strictObject({
  signer: account,
  operator: account.optional(),
  node: contactSchema.optional(),
});
const committeeSchema = z.strictObject({
  members: z.array(memberSchema),
  faults: whole(1, 10).optional(),
  minOperators: whole(1, MOST_MEMBERS).optional(),
});
const oracleSchema = z.strictObject({
  roundLength: whole(60, LONGEST_AGE),
  maxAge: whole(60, LONGEST_AGE),
});

export const schema = z.strictObject({
  notes: z.record(z.string(), z.string()).optional(),
  chainId: integer(1, Number.MAX_SAFE_INTEGER, "chain ids"),
  canceller: cancellerSchema,
  oracle: oracleSchema.optional(),
  brake: account.optional(),
  committee: committeeSchema,
  replaces: replacesSchema,
});

type Reviewed = z.infer<typeof schema>;
export type Rounds = z.infer<typeof oracleSchema>;

/** The keys of a JSON object; none for any other value. */
const toFields = (json: unknown): Readonly<Record<string, unknown>> =>
  typeof json === "object" && json !== null ? (json as Record<string, unknown>) : {};

/** Whether a file of parameters has a canceller or a committee, but neither a market nor a reserve. */
export function isGateAlone(file: string): boolean {
  const json = toFields(readJsonFile(file).json);
  const hasPool =
    MARKET_KEYS.some((key) => key in json) || Object.keys(toFields(json["reserves"])).length > 0;

  return !hasPool && ("canceller" in json || "committee" in json);
}

/** The keys that only a deployment on a pool reads. Any other unknown key is a fault that the schema names. */
function listPoolKeys(json: Readonly<Record<string, unknown>>): readonly string[] {
  const { committee, oracle } = schemaWithPool.shape;
  const listIn = (value: unknown, withPool: object, own: object, path = ""): string[] =>
    Object.keys(toFields(value))
      .filter((key) => Object.hasOwn(withPool, key) && !Object.hasOwn(own, key))
      .map((key) => `"${path}${key}"`);

  const members = [toFields(json["committee"])["members"]].flat();
  const ofMembers = members.flatMap((member) =>
    listIn(member, committee.shape.members.element.shape, memberSchema.shape, "committee.members[]."),
  );

  return [
    ...listIn(json, schemaWithPool.shape, schema.shape),
    ...listIn(json["oracle"], oracle.shape, oracleSchema.shape, "oracle."),
    ...listIn(json["committee"], committee.shape, committeeSchema.shape, "committee."),
    ...new Set(ofMembers),
  ];
}

/** As many faults as the members can bear, and as many operators as every quorum has. */
function completeCommittee({ members: listed, ...given }: Reviewed["committee"]) {
  const model = { modelHash: RULES_HASH, schemaHash: RULES_HASH, cardUri: "" };
  const { members } = committeeOf(listed.map((member) => ({ ...member, model })));

  const faults = given.faults ?? Math.max(1, Math.floor((members.length - 1) / 3));
  const quorum = 2 * faults + 1;
  const operators = new Set(members.map(({ operator }) => operator)).size;
  const minOperators = given.minOperators ?? Math.max(1, quorum - (members.length - operators));

  return { members, faults, minOperators, operators };
}

function* findProblems({ canceller, oracle, committee }: Reviewed): Generator<string> {
  for (const problem of findCancellerProblems(canceller)) yield `in "canceller", ${problem}`;
  if (oracle !== undefined && oracle.maxAge < oracle.roundLength)
    yield `oracle.maxAge (${oracle.maxAge}) is below oracle.roundLength (${oracle.roundLength}): raise it.`;

  const { members, faults, minOperators, operators } = completeCommittee(committee);
  if (members.length < 3 * faults + 1)
    yield `committee.members lists ${members.length}, and a committee that bears ${faults} faulty takes ${3 * faults + 1} or more: name the member.json of each to npx breakwater members.`;
  if (members.length > MOST_MEMBERS)
    yield `committee.members lists ${members.length}: remove all but ${MOST_MEMBERS}.`;
  if (minOperators > operators)
    yield `committee.minOperators (${minOperators}) is above the number of operators (${operators}), so no score would count: lower it.`;

  const signers = members.map(({ signer }) => signer);
  for (const signer of signers.filter((one, index) => signers.indexOf(one) < index))
    yield `committee.members lists ${signer} twice: give each member its own key.`;
}

export type GateParameters = ReturnType<typeof parseGateParameters>;

/** Throws a `ParametersError` that names the key and the way out. */
export function parseGateParameters(file: string, json: unknown, source?: JsonFile) {
  const fields = toFields(json);
  if (!("canceller" in fields)) {
    throw new ParametersError(
      `${file} has neither a market nor "canceller": add one of them. Only a vote of the DAO ends a gate, as docs/governance.md#end-the-gate describes.`,
    );
  }

  const poolKeys = listPoolKeys(fields);
  if (poolKeys.length > 0)
    throw new ParametersError(
      `${file} names no market, so it deploys only the gate: remove ${poolKeys.join(", ")}.`,
    );

  const reviewed = parseWith(schema, findProblems, file, json, source);
  return {
    ...reviewed,
    file,
    name: basename(file, ".json"),
    committee: completeCommittee(reviewed.committee),
    listedMembers: reviewed.committee.members,
  };
}

export function readGateParameters(file: string): GateParameters {
  const source = readJsonFile(file);

  return parseGateParameters(file, source.json, source);
}
