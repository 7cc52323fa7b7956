import type { Provider } from "ethers";
import { ownRulesSchema } from "../../../../committee/jobs/tripwires/own-rules/rule.ts";
import type { MarketParameters } from "../../../planning/parameters.ts";
import type { OwnBreakwater } from "./plan.ts";
import type { LendingMarket } from "../../../planning/core.ts";
import { listSeats } from "../../members.ts";
import type { ListedMember } from "../../members.ts";
import { readRetired } from "../funds/retired.ts";
import { findOwnMulticall } from "../../test-chain/setup.ts";
import type { OpenDeployment } from "./open.ts";
import { findFromBlock, readRecord, toCancellerKeys, writeRecord } from "../../engine/record.ts";
import type { RecordedPolicy } from "../../engine/record.ts";

/** What a record is written from. */
interface Recorded extends Pick<OpenDeployment, "plan" | "folder" | "deployer" | "fromBlock" | "isLive"> {
  readonly isUpgrade?: boolean;
  readonly breakwater: OwnBreakwater;
  readonly chain: { readonly chainId: number; readonly provider: Provider };
  readonly input: {
    readonly protocol: LendingMarket;
    readonly members: Parameters<typeof listSeats>[0];
    readonly parameters: {
      readonly committee: { readonly faults: number; readonly members?: readonly ListedMember[] };
      readonly reserves: Readonly<Record<string, RecordedReserve>>;
      readonly treasury?: OpenDeployment["input"]["parameters"]["treasury"];
      readonly ownRules?: MarketParameters["ownRules"];
      readonly history?: readonly string[] | undefined;
      readonly modelFeeds?: Readonly<Partial<Record<"BTC" | "ETH", string | undefined>>> | undefined;
    };
  };
}

type RecordedReserve = Partial<OpenDeployment["input"]["parameters"]["reserves"][string]>;

/** What a node has to know of each pool, in the form of `pools` in node.json. Without a stated depth nobody buys. */
function poolsOf(
  { protocol: { tokens, feeds, reader, target, pools: all = [target] }, parameters }: Recorded["input"],
  { pools }: OwnBreakwater,
) {
  const assets = Object.entries(parameters.reserves).map(([symbol, { depthUsd = 0, pricedBy }]) => [
    tokens[symbol],
    { feed: feeds[symbol], depthUsd, pricedBy },
  ]);
  const scored = Map.groupBy(pools, ({ pool }) => pool);
  return {
    pools: [...new Set([...scored.keys(), ...all])].map((pool) => ({
      pool,
      protocol: reader,
      assets: Object.fromEntries(assets) as object,
      markets: Object.fromEntries((scored.get(pool) ?? []).map(({ asset, marketId }) => [asset, marketId])),
    })),
  };
}

/** What a node has to know of the governor, in the form of `proposals` in node.json. */
function proposalsOf(
  { protocol, parameters }: Recorded["input"],
  { governance, canceller }: OwnBreakwater,
  fromBlock: number,
) {
  const gated = governance ?? canceller;
  if (gated === null) return {};
  const { oracle, governor, name } = gated;
  const ofCanceller = canceller && toCancellerKeys(canceller);
  const tokens = Object.entries(protocol.feeds)
    .map(([symbol, feed]) => ({ address: protocol.tokens[symbol], feed }))
    .filter(({ address }) => address !== undefined);
  const vaults = Object.values(parameters.treasury ?? {})
    .filter(({ holder }) => holder === undefined)
    .flatMap(({ edges }) => edges.flatMap(({ from, refuge }) => [from, refuge]));
  const ofVaults = vaults.length > 0 && { vaults: [...new Set(vaults)] };

  return {
    proposals: { oracle, governors: [{ governor, name, fromBlock, tokens, ...ofVaults, ...ofCanceller }] },
  };
}

/** A feed that the record has stays, since somebody may have added it by hand. */
function listModelFeeds(
  { parameters, protocol }: Recorded["input"],
  recorded: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> {
  const feeds = (["BTC", "ETH"] as const).flatMap((coin) => {
    const symbol = `W${coin}`;
    const feed = parameters.modelFeeds?.[coin] ?? recorded[symbol];

    return feed === undefined || symbol in protocol.feeds ? [] : [[symbol, feed] as const];
  });

  return Object.fromEntries(feeds);
}

export function listByToken(
  { parameters, protocol }: Recorded["input"],
  key: "secondPrices" | "rules",
): object {
  const entries = Object.entries(parameters.reserves).flatMap(([symbol, reserve]) =>
    reserve[key] === undefined ? [] : [[protocol.tokens[symbol], reserve[key]]],
  );

  return entries.length === 0 ? {} : { [key]: Object.fromEntries(entries) as object };
}

const listOwnRules = ({ parameters, protocol }: Recorded["input"]): readonly object[] | undefined =>
  parameters.ownRules?.map((rule) => ({
    ...rule,
    assets: rule.assets.map((symbol) => protocol.tokens[symbol]),
  }));

/** The names of the own rules in which a record differs from the parameters. Nodes run those of the record. */
export function listUnrecordedRules(input: Recorded["input"], recorded: readonly unknown[] = []): string[] {
  const describe = (rules: readonly unknown[]): Map<string, string> =>
    new Map(ownRulesSchema.parse(rules).map((rule) => [rule.name, JSON.stringify(rule)]));

  const wanted = describe(listOwnRules(input) ?? []);
  const found = describe(recorded);

  return [...new Set([...wanted.keys(), ...found.keys()])].filter(
    (name) => wanted.get(name) !== found.get(name),
  );
}

const listPlannedPolicies = ({ hookPolicySteps }: OwnBreakwater): RecordedPolicy[] =>
  hookPolicySteps.map(({ title, operation = "", data }) => ({ title, operation, data }));

export const record = async ({
  plan,
  breakwater,
  folder,
  deployer,
  chain,
  fromBlock,
  isLive,
  isUpgrade = false,
  input,
}: Recorded) => {
  const since = fromBlock ?? (await findFromBlock(folder, chain));
  const multicall = await findOwnMulticall(chain.provider);
  const before = readRecord(folder, chain.chainId);
  // Once the timelock is closed, an edit of the file no longer changes what was scheduled.
  const firstPolicies = (isLive ? before?.firstPolicies : undefined) ?? listPlannedPolicies(breakwater);

  writeRecord(
    folder,
    plan,
    breakwater,
    {
      chainId: chain.chainId,
      deployer,
      fromBlock: since,
      ...(multicall !== undefined && { multicall }),
      seats: listSeats(input.members, input.parameters.committee.members),
      feeds: { ...listModelFeeds(input, before?.feeds), ...input.protocol.feeds },
      historyMarkets: breakwater.markets
        .filter(({ symbol }) => input.parameters.history?.includes(symbol))
        .map(({ marketId }) => marketId),
      ...poolsOf(input, breakwater),
      ...proposalsOf(input, breakwater, since),
      ...(await readRetired(plan, breakwater.funds, before)).recorded,
      ...listByToken(input, "secondPrices"),
      ...listByToken(input, "rules"),
      ownRules: listOwnRules(input),
      ...(isUpgrade && { firstPolicies }),
    },
    isLive,
  );
};
