// What the chain says of the tokens that a proposal moves or names.
import { MaxUint256 } from "ethers";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { isCallsFault } from "../../chain/meaning.ts";
import { readOptionalViews } from "../../chain/views.ts";
import { votesAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import { isHex, lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import { answerAt } from "../../pool/gauge.ts";
import { ETHER } from "../effects/called.ts";
import type { Effect } from "../effects/called.ts";
import { mayNameNft } from "../effects/nfts.ts";
import { findDelegator, isDelegationOf } from "../effects/voting-power.ts";
import type { ProposalJson } from "../snapshot.ts";
import { larger } from "../tally.ts";
import type { Dao } from "./dao.ts";
import { readLinks } from "./links.ts";

const comptrollerAbi = new Abi([
  "function getCompAddress() view returns (address)",
  "function getXVSAddress() view returns (address)",
]);
const erc165Abi = new Abi(["function supportsInterface(bytes4 id) view returns (bool)"]);
const vaultAbi = new Abi([
  "function asset() view returns (address)",
  "function totalAssets() view returns (uint256)",
]);
const ERC_721 = "0x80ac58cd";
const MOST_ASSETS = 200;
type Assets = NonNullable<ProposalJson["assets"]>;

/** Symbols, decimals and the payers' balances of the tokens that the effects name. */
export async function readAssets(
  effects: readonly Effect[],
  simulation: ProposalJson["simulation"],
  own: readonly Hex[],
  dao: Dao,
): Promise<Pick<ProposalJson, "assets" | "areAssetsCutShort">> {
  const { at: shared, token: votingToken } = dao;
  // A batch of their own: a token that burns its gas must not fail what other proposals ask.
  const at = { ...shared };
  const ofVaults = { ...shared };
  const here = effects.filter(({ call }) => call?.isRemote !== true);
  const seen = [...(simulation?.changes ?? []), ...(simulation?.events ?? [])];
  const payments = here.flatMap(({ money }) => money ?? []);
  const delegations = here.filter((effect) => isDelegationOf(votingToken, effect));
  const paid = [
    ...(votingToken && (delegations.length > 0 || simulation?.gainedVotes) ? [votingToken] : []),
    ...payments.map(({ token }) => token),
    ...here.filter(mayNameNft).map(({ target }) => target),
    ...(simulation?.balances ?? []).map(({ token }) => token),
  ];
  const moved = new Set([
    ...paid,
    ...seen.flatMap(({ what, target }) => (/allowance|sent/.test(what) ? target : [])),
  ]);
  const subjects = [...here, ...seen]
    .map(({ subject }) => subject?.slice(0, 42))
    .filter((one) => isHex(one, 20));
  const readOne = async (named: Hex): Promise<Assets> => {
    // A comptroller has one reward token, whichever a call names.
    const { getCompAddress, getXVSAddress } = comptrollerAbi.at(named);
    const paysReward = payments.some((one) => one.reward && one.token === named);
    const rewards = paysReward ? await readOptionalViews([getCompAddress(), getXVSAddress()], at) : [];
    const pays = rewards.find((one) => one !== null);
    const token = typeof pays === "string" ? lowerHex(pays) : named;
    const payers = [
      ...delegations.flatMap((effect) => findDelegator(effect) ?? []),
      ...payments.flatMap((one) =>
        one.token === named || one.token === token || one.reward ? (one.from ?? []) : [],
      ),
    ];
    const holders = moved.has(named) ? [...new Set([...own, ...payers])] : [];
    const { [token]: asset } = await readAsset(token, holders, at);
    const mayHoldVotes = asset && votingToken && moved.has(named) && ![votingToken, ETHER].includes(token);
    const backing = mayHoldVotes ? await readBacking(token, votingToken, at, ofVaults) : null;
    return {
      ...(token === named ? {} : { [named]: { pays: token } }),
      ...(asset && { [token]: { ...asset, ...(backing && { backing }) } }),
    };
  };
  try {
    const pools = simulation?.pools?.flatMap(({ pool, isWatched }) => (isWatched ? (pool as Hex) : [])) ?? [];
    const links = await readLinks(here, own, { vaults: dao.config.vaults ?? [], pools }, shared);
    const linked = Object.values(links).flatMap(({ underlying, pays, earner }) => [underlying, pays, earner]);
    const named = [...moved, ...subjects, ...Object.keys(links), ...linked.filter((one) => one != null)];
    const tokens = [...new Set(named)].slice(0, MOST_ASSETS) as Hex[];
    const assets = Object.assign({}, ...(await Promise.all(tokens.map(readOne)))) as Assets;

    for (const [address, link] of Object.entries(links)) {
      const { balances, ...known } = assets[address] ?? {};
      assets[address] = { ...known, ...link, balances: { ...balances, ...link.balances } };
    }
    if (votingToken && !(votingToken in assets) && Object.values(assets).some(({ backing }) => backing))
      Object.assign(assets, await readOne(votingToken));

    return moved.size > MOST_ASSETS ? { assets, areAssetsCutShort: true } : { assets };
  } catch (error) {
    if (isCallsFault(error)) return { assets: {}, areAssetsCutShort: true };
    throw error;
  }
}

async function readAsset(token: Hex, holders: readonly Hex[], at: Dao["at"]): Promise<Assets> {
  const { reader, blockHash, signal } = at;
  const ether = async (holder: Hex) =>
    BigInt((await reader.send("eth_getBalance", [holder, { blockHash }], signal)) as string);
  const { symbol: symbolOf, decimals: decimalsOf, balanceOf } = votesAbi.at(token);
  const [symbol, ownDecimals, isErc721, ...balances] =
    token === ETHER
      ? ([null, 18n, false, ...(await Promise.all(holders.map(ether)))] as const)
      : await readOptionalViews(
          [
            symbolOf(),
            decimalsOf(),
            erc165Abi.at(token).supportsInterface(ERC_721),
            ...holders.map((holder) => balanceOf(holder)),
          ],
          at,
        );
  // A token that can be divided takes amounts, whatever else it claims to be.
  const isNft = isErc721 === true && (ownDecimals ?? 0n) === 0n;
  const decimals = isNft ? 0n : ownDecimals;
  if (typeof decimals !== "bigint" || decimals > 77n) return {};
  const held = holders.flatMap((holder, i) =>
    typeof balances[i] === "bigint" ? [[holder, String(balances[i])] as const] : [],
  );
  // Whoever deployed the token chose its symbol.
  const isPlain = typeof symbol === "string" && /^[\w.+₮-]{1,24}$/.test(symbol);
  return {
    [token]: {
      symbol: isPlain ? symbol : null,
      decimals: Number(decimals),
      ...(isNft && { isNft }),
      balances: Object.fromEntries(held),
    },
  };
}

/**
 * The voting tokens that a token's contract holds, or that an ERC-4626 vault has lent out, beside the token's supply. Null
 * if there are none. With a supply of 0, any amount of the token stands for all of those votes.
 * @param ofVaults A batch of its own, because an old token uses up all gas on a function that it lacks.
 */
async function readBacking(
  token: Hex,
  votingToken: Hex,
  at: PinnedReader,
  ofVaults: PinnedReader,
): Promise<{ readonly votes: string; readonly supply: string } | null> {
  const vault = vaultAbi.at(token);
  const [[held, supply], asset] = await Promise.all([
    readOptionalViews([tokenAbi.at(votingToken).balanceOf(token), tokenAbi.at(token).totalSupply()], at),
    answerAt(vault.asset(), ofVaults).catch((error: unknown) => {
      if (isCallsFault(error)) return null;
      throw error;
    }),
  ]);

  const managed = asset === votingToken ? await answerAt(vault.totalAssets(), ofVaults) : 0n;
  if (managed === null) return { votes: String(MaxUint256), supply: "0" };

  const votes = larger(held ?? 0n, managed);
  return votes > 0n ? { votes: String(votes), supply: String(supply ?? 0n) } : null;
}
