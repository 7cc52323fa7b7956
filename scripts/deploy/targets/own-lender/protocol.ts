import { AbiCoder } from "ethers";
import type { BaseContract } from "ethers";
import type { z } from "zod";
import { address } from "../../../../committee/lib/schema.ts";
import type { ownProtocolSchema } from "../../schemas/own-protocol.ts";
import { findMissingPowers, findOtherRatios, readAdapters } from "../../checks/adapters.ts";
import type { AdapterAddresses, Ask } from "../../checks/adapters.ts";
import { DeployError } from "../../../planning/errors.ts";
import type { Adapters, LendingMarket } from "../../../planning/core.ts";
import { orNull } from "../../../planning/listings.ts";
import type { Reviewed } from "../../../planning/listings.ts";
import { ParametersError } from "../../../planning/parameters.ts";
import { addressOf } from "../../../planning/plan.ts";
import type { Plan, PlannedContract } from "../../../planning/plan.ts";
import type { Protocol } from "../../../protocols/deploy.ts";

export type OwnProtocol = z.infer<typeof ownProtocolSchema>;

/** Notes what a market's functions create while a deployment is planned. */
export function observeMarket<A extends Adapters>(market: LendingMarket<A>) {
  const created: PlannedContract[] = [];
  const observe = <Made>(plan: Plan, make: () => Made): Made => {
    const before = plan.contracts.length;
    const made = make();
    created.push(...plan.contracts.slice(before));
    return made;
  };

  const { createAdapters, createCapAdapter } = market;
  let grants: Adapters["grants"] = [];
  const observed: LendingMarket<A> = {
    ...market,
    createAdapters: (plan, masters) => {
      const adapters = observe(plan, () => createAdapters(plan, masters));
      grants = adapters.grants;
      return adapters;
    },
    ...(createCapAdapter && {
      createCapAdapter: (plan: Plan, caps: BaseContract) => observe(plan, () => createCapAdapter(plan, caps)),
    }),
  };

  return { observed, created, readGrants: () => grants };
}

function decodeArguments({ artifact, code }: PlannedContract): unknown[] {
  const encoded = `0x${code.slice(artifact.bytecode.length)}`;
  const values = AbiCoder.defaultAbiCoder().decode(artifact.interface.deploy.inputs, encoded);

  return JSON.parse(
    JSON.stringify(values, (_, value: unknown) => (typeof value === "bigint" ? String(value) : value)),
  ) as unknown[];
}

/** The section `ownProtocol` for a market whose deployment has been planned. */
export function describeMarket(
  {
    target,
    tokens,
    feeds,
    pools = [],
    reader,
    lossFeed,
    writesNothingOff,
    capDecimals,
    addressesProvider,
  }: LendingMarket,
  created: readonly PlannedContract[],
  adapters: Readonly<
    Record<"collateralAdapter" | "pauseAdapter", BaseContract> & { capAdapter: BaseContract | undefined }
  >,
): object {
  const nameOf = (adapter: BaseContract): string =>
    created.find((contract) => contract.address === addressOf(adapter))?.id ?? addressOf(adapter);

  return {
    target,
    contracts: Object.fromEntries(
      created.map((one) => [
        one.id,
        { contract: one.artifact.contractName, arguments: decodeArguments(one) },
      ]),
    ),
    collateralAdapter: nameOf(adapters.collateralAdapter),
    pauseAdapter: nameOf(adapters.pauseAdapter),
    capAdapter: adapters.capAdapter && nameOf(adapters.capAdapter),
    otherFeeds: Object.fromEntries(Object.entries(feeds).filter(([symbol]) => !(symbol in tokens))),
    pools,
    reader,
    lossFeed,
    writesNothingOff,
    capDecimals,
    addressesProvider,
  };
}

/** The protocol that `ownProtocol` describes. Only its script knows how roles are granted, so they are judged by what the adapters can do. */
export function onOwnProtocol(
  reader: Plan,
  own: OwnProtocol,
  reviewed: Reviewed,
  deployer: string,
): Protocol {
  const { target, pools, lossFeed, capDecimals, addressesProvider } = own;
  const market = {
    target,
    tokens: reviewed.tokens,
    feeds: { ...own.otherFeeds, ...reviewed.feeds },
    pools,
    ...(own.reader !== undefined && { reader: own.reader }),
    ...(lossFeed !== undefined && { lossFeed }),
    ...(own.writesNothingOff && { writesNothingOff: own.writesNothingOff }),
    ...(capDecimals !== undefined && { capDecimals }),
    ...(addressesProvider !== undefined && { addressesProvider }),
  };

  let planned: AdapterAddresses | null = null;
  const read = (ask: Ask) => {
    if (planned === null) throw new RangeError("The adapters have not been planned.");
    return readAdapters(reader, { market, parameters: reviewed.parameters }, planned, ask);
  };
  const ask: Ask = (calls) => Promise.all(calls.map((call) => orNull(reader.provider.call(call))));

  return {
    ...market,
    name: "your protocol",
    address: target,
    admin: deployer,
    contracts: {},
    isDeployedByScript: true,
    createAdapters: (plan, { guardian }) => {
      for (const [id, { contract, arguments: args }] of Object.entries(own.contracts))
        plan.create(contract, args, id);

      const collateralAdapter = plan.at("ICollateralAdapter", findAddress(plan, own, "collateralAdapter"));
      const pauseAdapter = plan.at("IPauseAdapter", findAddress(plan, own, "pauseAdapter"));
      planned = {
        collateral: addressOf(collateralAdapter),
        pause: addressOf(pauseAdapter),
        guardian: addressOf(guardian),
      };
      return { collateralAdapter, pauseAdapter, grants: [] };
    },
    createCapAdapter: (plan) => ({
      adapter: plan.at("ICapAdapter", findAddress(plan, own, "capAdapter")),
      grants: [],
    }),
    checkMarkets: async (markets) => {
      const problems = (await read(ask)).flatMap((answers) => {
        const market = markets.find(({ symbol }) => symbol === answers.symbol);
        return market === undefined ? [] : findOtherRatios({ ...answers, baselines: market.baselines });
      });
      if (problems.length > 0) throw new DeployError(problems.join(" "));
    },
    checkRoles: async () => (await read(ask)).flatMap(findMissingPowers),
    advice: () => Promise.resolve([]),
  };
}

function findAddress(
  { contracts }: Plan,
  own: OwnProtocol,
  key: "collateralAdapter" | "pauseAdapter" | "capAdapter",
): string {
  const name = own[key];
  const found = contracts.find(({ id }) => id === name)?.address ?? address.safeParse(name).data;
  if (found !== undefined) return found;

  throw new ParametersError(
    `ownProtocol.${key} is no address, and no name in ownProtocol.contracts: correct it.`,
  );
}
