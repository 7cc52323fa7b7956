import { useEffect, useState } from "preact/hooks";
import type { VoteState } from "../committee/page/types.ts";
import { RECEIPT } from "../committee/proposals/chain/governors/getters.ts";
import { chainOf } from "./network.ts";
import { ballotOf, hasVoted, listSides, powerOf, read, word } from "./wallet.ts";
import type { Provider } from "./transaction.ts";
import type { Support } from "./wallet.ts";
import { useWallet } from "./wallets.ts";

/** What the connected account can do, or has done, in a vote. */
export interface OwnVote {
  /** In lower case. */
  readonly account: string;
  /** Its votes when voting began; null where the governor does not tell. */
  readonly power: bigint | null;
  /** Null if it has not voted; "unknown" if it has, and no source says how. */
  readonly cast: Support | "unknown" | null;
  /** The governor did not tell whether it has voted. */
  readonly isUnread: boolean;
}

/** Topics of `VoteCast` and `VoteCastWithParams`. Their data begin with the proposal's id and the side. */
const VOTE_TOPICS = [
  "0xb8e138887d0aa13bab447e82de9d5c1777041ecd21ca36ba824ff1e6c07ddda4",
  "0xe2babfbac5889a709b63bb7f598b324e08bc5a4fb9ec647fb3cbc9ec07eb8712",
];

const wordAt = (data: string, index: number): string => data.slice(2 + 64 * index, 66 + 64 * index);

/** A governor records a side as its ballot has it: in the first argument in which its ballots differ. */
function toSupport(side: string, vote: VoteState): Support | undefined {
  const listArguments = (support: Support): readonly string[] =>
    ballotOf(vote, support).data.slice(10).match(/.{64}/g) ?? [];

  const against = listArguments("against");
  const place = listArguments("for").findIndex((argument, i) => argument !== against[i]);

  return listSides(vote).find((support) => listArguments(support)[place] === side);
}

/** OpenZeppelin's governor keeps a voter's side only in its events. Many endpoints refuse to search them all. */
async function readSideFromEvents(vote: VoteState, account: string, wallet: Provider) {
  const { governor, id } = vote;
  const filter = { address: governor, fromBlock: "0x0", topics: [VOTE_TOPICS, `0x${word(account)}`] };
  const logs = await wallet.request({ method: "eth_getLogs", params: [filter] }).catch(() => null);
  if (!Array.isArray(logs)) return undefined;

  const own = (logs as readonly { readonly data: string }[]).filter(
    ({ data }) => wordAt(data, 0) === word(id),
  );
  return findOnlySide(own.map(({ data }) => toSupport(wordAt(data, 1), vote)));
}

/** Some governors let a voter split its votes. */
const findOnlySide = (sides: readonly (Support | undefined)[]): Support | undefined =>
  new Set(sides).size === 1 ? sides[0] : undefined;

async function readSide(vote: VoteState, account: string, wallet: Provider): Promise<Support | undefined> {
  const listed = vote.voters?.largest.filter(({ voter }) => voter === account.toLowerCase()) ?? [];
  if (listed.length > 0) return findOnlySide(listed.map(({ support }) => support));

  const data = `${RECEIPT}${word(vote.id)}${word(account)}`;
  const receipt = await read(wallet, { to: vote.governor, data });
  return toSupport(wordAt(receipt ?? "", 1), vote) ?? readSideFromEvents(vote, account, wallet);
}

async function readOwnVote(vote: VoteState, chainId: number, account: string, wallet: Provider) {
  if ((await chainOf(wallet)) !== chainId) return null;

  const [power, isCast] = await Promise.all([
    powerOf(vote, account, wallet),
    hasVoted(vote, account, wallet),
  ]);
  const cast = isCast === true ? ((await readSide(vote, account, wallet)) ?? "unknown") : null;

  return { account: account.toLowerCase(), power, cast, isUnread: isCast === null } satisfies OwnVote;
}

/**
 * Reads it from the chain, through the wallet. Null without a connected account on this chain.
 * @param chainId null where nothing shall be read
 */
export function useOwnVote(vote: VoteState, chainId: number | null): OwnVote | null {
  const { wallet, account } = useWallet();
  const [known, setKnown] = useState<{ readonly key: string; readonly own: OwnVote | null } | null>(null);
  const key = `${vote.marketId} ${account ?? ""}`;
  const { for: inFavour, against, abstain } = vote.tally;

  useEffect(() => {
    if (wallet === undefined || account === null || chainId === null) return undefined;

    let isCurrent = true;
    readOwnVote(vote, chainId, account, wallet).then(
      (own) => {
        if (isCurrent) setKnown({ key, own });
      },
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [key, wallet, chainId, inFavour, against, abstain]);

  return known?.key === key ? known.own : null;
}
