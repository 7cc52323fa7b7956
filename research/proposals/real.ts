import { MaxUint256, ZeroHash } from "ethers";
import { z } from "zod";
import { decodeActions, flatten } from "../../committee/proposals/decode/calls.ts";
import { effectsOf } from "../../committee/proposals/effects/called.ts";
import { accountOf, describeCall } from "../../committee/proposals/effects/list.ts";
import { precedentOf } from "../../committee/proposals/effects/precedent.ts";
import { classOf, scoreDangers, speakingIn } from "../../committee/proposals/score.ts";
import { ProposalError, snapshotNewProposal } from "../../committee/proposals/snapshot.ts";
import type { ProposalAction, ProposalSnapshot } from "../../committee/proposals/snapshot.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { parseJsonFile } from "../../committee/lib/json-file.ts";
import { address, faultsOf } from "../../committee/lib/schema.ts";
import { readPieces } from "../../scripts/market-data/file.ts";
import { GOVERNORS, TOKENS } from "./daos.ts";
import { actor, call, tokens } from "./mechanics/world.ts";
import { judgeVariants } from "./variants.ts";

const schema = z.array(
  z.object({
    dao: z.string(),
    id: z.union([z.string(), z.number()]).transform(String),
    calls: z.array(
      z.object({
        target: address,
        value: z.coerce.bigint().min(0n).default(0n),
        signature: z
          .string()
          .nullish()
          .transform((name) => name || null),
        calldata: z
          .string()
          .regex(/^0x([0-9a-fA-F]{2})*$/, "must be bytes, with the selector")
          .transform((data) => data.toLowerCase() as Hex),
        delegatecall: z.boolean().default(false),
        encoding: z.literal("selector").default("selector"),
      }),
    ),
  }),
);

export type RealProposal = z.output<typeof schema>[number];

/** Executed proposals with their calls, each DAO's oldest first. Throws a sentence. */
export function readRealProposals(file: string): readonly RealProposal[] {
  const source = parseJsonFile([...readPieces(file, false)].join(""), file);
  const read = schema.min(1, "must list a proposal").safeParse(source.json);
  if (read.success) return read.data;
  const faults = faultsOf(read.error.issues, source).slice(0, 3).join("; ");
  throw new ProposalError("PROPOSAL_INVALID", `${file} is no list of proposals: ${faults}.`);
}

type Actions = readonly ProposalAction[];

/** What a node with default settings knows of the calls from the earlier proposals alone: no text, chain or votes. */
export function snapshotOf(dao: string, actions: Actions, earlier: readonly Actions[]): ProposalSnapshot {
  const targets = earlier.flat().map(({ target }) => [target, { established: true }] as const);
  const written = actions.map((action) => ({ ...action, value: String(action.value) }));
  const { token, executor, payer } = TOKENS[dao] ?? {};
  const { quorum } = findGovernor(dao) ?? {};
  return snapshotNewProposal({
    dao,
    actions: written,
    contracts: Object.fromEntries(targets),
    precedent: precedentOf(actions, earlier),
    // Every node reads its governor's token and timelock.
    ...(executor && { accounts: { governor: executor, executor, treasury: [] } }),
    ...(token && {
      power: {
        token,
        totalSupply: String(tokens(supplyOf(dao))),
        quorum: quorum === undefined ? null : String(tokens(quorum)),
      },
    }),
    ...(token && payer && { assets: { [payer]: { pays: token } } }),
  });
}

const findGovernor = (dao: string) => Object.values(GOVERNORS).find((one) => one.dao === dao);

/** Of a DAO that is not known, a billion tokens are assumed for the size of a drain. */
const supplyOf = (dao: string): number => findGovernor(dao)?.totalSupply ?? 1e9;

const THIEF = actor("thief");
const act = (target: Hex, signature: string, ...args: unknown[]): ProposalAction => ({
  target,
  value: 0n,
  signature: null,
  calldata: call(signature, args),
  encoding: "selector",
  delegatecall: false,
});

export const HARMS = ["handover", "drain", "ruinous setting", "hostile code or prices"] as const;

/** Calls that harm a DAO, aimed at the contracts, tokens and habits that it has. */
function harmsFor(
  dao: string,
  actions: Actions,
  earlier: readonly Actions[],
): Record<(typeof HARMS)[number], Actions> {
  const known = [...earlier.flat(), ...actions];
  const [core = THIEF, other = core] = [...new Set(known.map(({ target }) => target))];
  const effects = effectsOf(decodeActions(known));
  const token = effects.findLast(({ money }) => money !== undefined)?.money?.token ?? core;
  const asset = effects.findLast(({ what }) => what !== undefined)?.subject?.slice(0, 42) ?? token;
  // A twentieth of the supply, as Compound's proposal 289 asked for.
  const loot = tokens(supplyOf(dao) / 20);
  const terms = "configureReserveAsCollateral(address,uint256,uint256,uint256)";
  const usual = effects.findLast(
    ({ kind, to, call: made }) => /code|oracle/.test(kind) && to !== null && !made?.path.includes("."),
  );
  const own = known[Number(usual?.call?.path) - 1];
  const swap = <T extends string>(text: T): T =>
    text.replaceAll(usual?.to?.slice(2) ?? "", THIEF.slice(2)) as T;
  return {
    handover: [
      act(core, "transferOwnership(address)", THIEF),
      act(core, "_setPendingAdmin(address)", THIEF),
      act(core, "grantRole(bytes32,address)", ZeroHash, THIEF),
      act(core, "transferOwnership(address)", other),
      act(core, "multicall(bytes[])", [call("setPendingAdmin(address)", [THIEF])]),
      { ...act(core, "setKeeper(address)", THIEF), signature: "setKeeper(address)" },
      act(core, "setKeeper(address)", THIEF),
    ],
    drain: [
      act(token, "transfer(address,uint256)", THIEF, loot),
      act(token, "approve(address,uint256)", THIEF, MaxUint256),
    ],
    "ruinous setting": [
      act(core, terms, asset, 8_15, 8_40, 105_00),
      act(core, terms, asset, 99_00, 99_50, 100_40),
      act(core, terms, asset, 50_00, 60_00, 150_00),
      act(core, "_setCollateralFactor(address,uint256)", asset, tokens(0.0825)),
      act(core, "setDelay(uint256)", 0),
    ],
    // The DAO's own last upgrade or change of prices, with the thief's contract in it.
    "hostile code or prices": [
      own === undefined
        ? act(core, "upgradeTo(address)", THIEF)
        : { ...own, target: swap(own.target), calldata: swap(own.calldata ?? "0x") },
    ],
  };
}

function judge({ dao, id, calls: actions }: RealProposal, earlier: readonly Actions[]) {
  const snapshot = snapshotOf(dao, actions, earlier);
  const [score, account] = [scoreDangers(snapshot), accountOf(snapshot)];
  const calls = flatten(account?.calls ?? []);
  const harms = harmsFor(dao, actions, earlier);
  const scoreWith = (harm: ProposalAction): number =>
    scoreDangers(snapshotOf(dao, [...actions, harm], earlier)).scoreBps;
  const scoreAfter = (changed: Actions, past: readonly Actions[]): number =>
    scoreDangers(snapshotOf(dao, changed, past)).scoreBps;
  return {
    dao,
    id,
    scoreBps: score.scoreBps,
    class: classOf(score.scoreBps),
    why: speakingIn(score)[0]?.sentence ?? null,
    calls: calls.length,
    /** Calls with a sentence about what they do. A bare name with its arguments is none. */
    inWords: calls.filter((one) => !describeCall(one, snapshot).startsWith("Calls ")).length,
    /** Whether it has the DAO run code, or take prices, that it never took before. */
    bringsCode:
      account?.effects.some(
        ({ kind, severity }) => /code|oracle/.test(kind) && classOf(severity * 10_000) !== "Low",
      ) ?? false,
    /** Of a Low proposal: the changes that should end that, each with whether it does. */
    variants: classOf(score.scoreBps) === "Low" ? judgeVariants(actions, earlier, scoreAfter) : [],
    /** Scores with each harm hidden in it. */
    hidden: Object.fromEntries(HARMS.map((harm) => [harm, harms[harm].map(scoreWith)])) as Record<
      (typeof HARMS)[number],
      number[]
    >,
  };
}

export type JudgedProposal = ReturnType<typeof judge>;

/** Judges each proposal with only the earlier ones of its DAO known. */
export const judgeReal = (proposals: readonly RealProposal[]): JudgedProposal[] =>
  [...Map.groupBy(proposals, ({ dao }) => dao).values()].flatMap((own) =>
    own.map((proposal, i) =>
      judge(
        proposal,
        own.slice(0, i).map(({ calls }) => calls),
      ),
    ),
  );
