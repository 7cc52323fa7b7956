import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { getAddress } from "ethers";
import { keepTalking, print } from "../../command-line/terminal.ts";
import { openChain } from "../../planning/chain.ts";
import { DeployError } from "../../planning/errors.ts";
import { Plan } from "../../planning/plan.ts";
import { ParametersError } from "../../planning/parameters.ts";
import { dropModel, readMemberFiles } from "../members.ts";
import { cancellerSchema, toCancellerTerms } from "../schemas/canceller.ts";
import { parseGateParameters } from "../schemas/gate.ts";
import { openCanceller } from "../targets/gate/canceller/open.ts";
import { describeSecondGate, readCancellers } from "../targets/gate/canceller/others.ts";
import { readExistingDao } from "../targets/gate/dao/check-governor.ts";
import { readPast } from "../targets/gate/past/read.ts";
import type { PastInput } from "../targets/gate/past/read.ts";
import { REQUEST_LIMITS } from "../targets/gate/past/request-limit.ts";
import { adviseOnElevated, describePast } from "../targets/gate/past/turnout-table.ts";
import { findDefaultRounds, findDefaultWindow } from "../targets/gate/score-window.ts";
import type { InputOf, draftCommand } from "./options.ts";

async function showPast(input: PastInput): Promise<void> {
  print(`Reading the DAO's past, with at most ${REQUEST_LIMITS.total.toLocaleString("en")} requests.`);
  const past = await readPast(input);
  print(`\n${describePast(past, input.terms)}\n`);

  const advice = past && adviseOnElevated(past, input.terms);
  if (advice !== null) print(`${advice}\n`);
}

/** Writes the parameters of a gate for this governor, unless `deploy` would refuse them. */
export const main = (options: InputOf<typeof draftCommand>): Promise<void> =>
  keepTalking(() => draft(options));

async function draft({ out, rpc, memberFiles, ...given }: InputOf<typeof draftCommand>): Promise<void> {
  if (existsSync(out))
    throw new DeployError(`${out} exists: give --out a new file, or move the old one away.`);

  const members = readMemberFiles(memberFiles).map(dropModel);
  const governor = getAddress(given.governor.toLowerCase());
  const chain = await openChain(rpc);
  const reader = new Plan(chain.provider, "draft");
  const pools = given.pool.map((pool) => getAddress(pool.toLowerCase()));
  const dao = { ...(await readExistingDao(reader, governor)), pools };
  const oracle = await findDefaultRounds(chain, dao);

  const second = describeSecondGate((await readCancellers(chain, reader, dao)).found, null);
  if (second !== null) throw new ParametersError(second);

  // The governor's first block is left to `deploy`, which asks for it where the endpoint cannot tell.
  const canceller = cancellerSchema.parse({ governor, fromBlock: 0 });
  const reviewed = { canceller, brake: undefined, parameters: { oracle } };
  const gate = await openCanceller({ chain, reader, reviewed, record: undefined, known: {}, isLive: false });
  const notices = (await gate?.listNotices()) ?? [];

  const { risk, limits } = canceller;
  const json = {
    chainId: chain.chainId,
    canceller: { governor, ...(pools.length > 0 && { pools }), risk, limits },
    oracle,
    committee: { members },
  };
  if (members.length > 0) parseGateParameters(out, json);

  mkdirSync(dirname(out), { recursive: true });
  writeFileSync(out, `${JSON.stringify(json, null, 2)}\n`, { flag: "wx" });

  print(`The gate fits ${dao.name}. Its committee scores proposals every ${oracle.roundLength} seconds.`);
  for (const notice of notices) print(notice);

  const terms = toCancellerTerms(canceller, findDefaultWindow(dao, undefined));
  if (!given["skip-past"])
    await showPast({ chain, dao, terms, roundLength: oracle.roundLength, fromBlock: 0 });

  print(
    members.length > 0
      ? `Review ${out}, and see the plan: npx breakwater deploy --parameters ${out} --rpc URL`
      : `${out} has no members yet: name four or more member.json files to npx breakwater members.`,
  );
}
