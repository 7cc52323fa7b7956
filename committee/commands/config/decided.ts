// The part of a member's node.json that the DAO decides. A key that is undefined here is one that the DAO does not have.
import { resolve } from "node:path";
import { listTripwires } from "../../jobs/tripwires/modes.ts";
import type { Hex } from "../../lib/hex.ts";
import { FORECASTER_VERSIONS } from "../../scoring/inference/forecasters.ts";
import type { ForecasterVersion } from "../../scoring/inference/forecasters.ts";
import { readManifest } from "../../scoring/inference/manifest.ts";
import { readMemberFile } from "../../scoring/inference/model.ts";
import { modelFolder, shippedModelNames } from "../../scoring/shipped-models.ts";
import { refuse } from "../keys.ts";
import { addressIn, findSeat } from "./seats.ts";
import type { SeatQuestion } from "./seats.ts";
import { relativeTo } from "./sections.ts";

/**
 * Chainlink's feeds in USD by chain id, as https://docs.chain.link/data-feeds/price-feeds/addresses lists them. Every model
 * reads both, and many committees score only one of the two assets.
 */
export const PANEL_FEEDS: Readonly<Partial<Record<number, readonly [BTC: Hex, ETH: Hex]>>> = {
  1: ["0xf4030086522a5beea4988f8ca5b36dbc97bee88c", "0x5f4ec3df9cbd43714fe2740f5e3616155c5b8419"],
  10: ["0xd702dd976fb76fffc2d3963d037dfdae5b04e593", "0x13e3ee699d1909e989722e753853ae30b17e08c5"],
  137: ["0xc907e116054ad103354f2d350fd2514433d57f6f", "0xf9680d99d6c9589e2a93a78a04a279e509205945"],
  8453: ["0x64c911996d3c6ac71f9b455b1e8e7266bcbd848f", "0x71041dddad3595f9ced3dccfbe3d1f4b0a16bb70"],
  42161: ["0x6ce185860a4963106506c203335a2910413708e9", "0x639fe6ab55c921f74e7fac1ee960c0b6293ba612"],
  43114: ["0x2779d32d5166baaa2b2b658333ba7e6ec0c65743", "0x976b3d034e162d8bd72d6b9c989d545b839003b0"],
};

interface Question extends SeatQuestion {
  /** Where node.json is written. */
  readonly out: string;
  /** Of --model. */
  readonly model: string | undefined;
  /** What a node.json that is updated has. */
  readonly former?:
    { readonly model: string; readonly panel: Readonly<Record<"BTC" | "ETH", Hex>> } | undefined;
}

export interface Decided {
  readonly member: number;
  readonly sections: { readonly ledger?: object | undefined };
  readonly notes: readonly string[];
}

export async function readDecided(question: Question): Promise<Decided> {
  const { deployment, file, model } = question;
  const { chainId, multicall, proposals, members: ofGate } = deployment;
  if (ofGate !== undefined && model !== undefined)
    refuse(`${file} has only the gate, whose members run no model: leave --model away.`);

  const ofMarkets = ofGate === undefined ? describeMarkets(question) : undefined;
  const { member, isLive, modelHash, peers, notes } = await findSeat(question);

  const sections = {
    member,
    findsSeat: true,
    awaitsSeat: isLive ? undefined : true,
    transport: { peers },
    proposals,
    ...ofMarkets,
    ...(ofMarkets && modelHash && describeModel(question, modelHash)),
    chain: { chainId, committee: addressIn(question, "Committee"), multicall, ...ofMarkets?.chain },
  };
  const isUnwatched = ofMarkets !== undefined && ofMarkets.tripwires === undefined;

  return {
    member,
    sections,
    notes: [
      ...notes,
      ...(isUnwatched ? ["It has no tripwires, since the node cannot read this protocol's pool."] : []),
    ],
  };
}

function describeMarkets(question: Question) {
  const { deployment, file, former } = question;
  const { chainId, markets, contracts, feeds, proposals, pools, historyMarkets } = deployment;
  const addressOf = (name: string): Hex => addressIn(question, name);
  const feedOf = (asset: "BTC" | "ETH"): Hex =>
    markets[`W${asset}`]?.feed ??
    feeds?.[`W${asset}`] ??
    former?.panel[asset] ??
    PANEL_FEEDS[chainId]?.[asset === "BTC" ? 0 : 1] ??
    refuse(
      `${file} has no market W${asset}, whose feed every model reads: name that feed in the parameters as modelFeeds.${asset} and run deploy again, or with deployOnMarket as market.feeds.W${asset}.`,
    );
  const hasHistory = historyMarkets.length > 0;

  return {
    chain: { oracle: addressOf("RiskOracle"), guardian: addressOf("PauseGuardian") },
    feeds: { panel: { BTC: feedOf("BTC"), ETH: feedOf("ETH") } },
    ledger: contracts["SkillLedger"] && {
      address: contracts["SkillLedger"].address,
      history: hasHistory ? addressOf("ScoreHistory") : undefined,
      historyMarkets: hasHistory ? historyMarkets : undefined,
      shadow: contracts["ShadowLedger"] && { address: contracts["ShadowLedger"].address },
    },
    ...(pools && { pools }),
    proposals: proposals && { ...proposals, condition: contracts["ScoreCondition"]?.address },
    hooks: {
      steward: addressOf("CollateralSteward"),
      guardian: addressOf("PauseGuardian"),
      caps: contracts["TrailingCaps"]?.address,
      incentives: deployment.incentives,
      treasury: deployment.treasury,
    },
    // No keeper: a node spends money only if its operator names a key for it.
    ...(contracts["Deleverager"] && { deleverager: { address: contracts["Deleverager"].address } }),
    // The record of a protocol that no node can read lists no pool.
    ...(pools?.length !== 0 && { tripwires: listTripwires(deployment) }),
  };
}

/** The version of the forecasters with which the model in this folder has this hash, if there is one. */
const findForecasters = (folder: string, hash: Hex): ForecasterVersion | undefined =>
  FORECASTER_VERSIONS.find((withForecasters) => readMemberFile(folder, { withForecasters }).sha256 === hash);

const hasHash = (folder: string, hash: Hex): boolean =>
  readManifest(folder).sha256 === hash || findForecasters(folder, hash) !== undefined;

/** The model that the committee expects of the member. */
function describeModel({ model: given, former, out }: Question, hash: Hex): object {
  if (given === undefined && former !== undefined && hasHash(former.model, hash))
    return { withForecasters: findForecasters(former.model, hash) };

  const folder = modelFolder(
    given ??
      shippedModelNames().find((name) => hasHash(modelFolder(name), hash)) ??
      refuse(
        `The committee lists the model ${hash}, which does not come with the node: add --model with its folder.`,
      ),
  );
  readManifest(folder);

  // A shipped model's name stays right when node.json is moved.
  const shipped = shippedModelNames().find((name) => resolve(modelFolder(name)) === resolve(folder));

  return { model: shipped ?? relativeTo(out, folder), withForecasters: findForecasters(folder, hash) };
}
