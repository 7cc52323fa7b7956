import { useEffect, useState } from "preact/hooks";
import type { DaoState, DaosState } from "../committee/page/propose/types.ts";
import { VOTES_NOW } from "../committee/proposals/chain/governors/getters.ts";
import type { VoteState } from "../committee/page/types.ts";
import { Delegation } from "./delegation.tsx";
import { useRoute } from "./feeds.ts";
import type { Shown } from "./feeds.ts";
import { votes } from "./format.ts";
import { useOwnVote } from "./own-vote.ts";
import { chainName, chainOf } from "./network.ts";
import { ask, askAny } from "./wallet.ts";
import type { Provider } from "./transaction.ts";
import { connectWallet, useWallet } from "./wallets.ts";

/** Each takes a few requests of the wallet. */
const SHOWN_VOTES = 10;

/** The connected account in each DAO: its votes, its delegate, and how it has voted. */
export function AccountPage({ state }: Shown) {
  const { wallet, account } = useWallet();
  const { answer, trouble } = useRoute<DaosState>("/api/daos");

  return (
    <article class="propose">
      <h1>My votes</h1>
      {wallet === undefined && (
        <p>This browser has no wallet. Open this page in your wallet's browser to see your votes.</p>
      )}
      {wallet !== undefined && account === null && (
        <p>
          <button type="button" onClick={() => void connectWallet()}>
            Connect wallet
          </button>
        </p>
      )}
      {answer === null && <p role="status">{trouble ?? "The node is reading the DAOs."}</p>}
      {answer?.daos.map((dao) => (
        <Membership
          key={`${dao.governor} ${account ?? ""}`}
          dao={dao}
          chainId={state.chainId}
          proposals={state.votes.filter((vote) => vote.governor === dao.governor && vote.state !== "pending")}
        />
      ))}
    </article>
  );
}

async function describePower(
  token: string,
  decimals: number,
  chainId: number,
  account: string,
  wallet: Provider,
): Promise<string> {
  if ((await chainOf(wallet)) !== chainId)
    return `Your wallet is not on ${chainName(chainId)}, so your votes cannot be read.`;

  const power = await askAny(token, wallet, VOTES_NOW, account);
  const delegate = await ask(token, wallet, "delegates(address)", account);

  const held =
    power === null ? "The token does not tell your votes." : `You have ${votes(power, decimals)} votes.`;
  if (delegate === null) return `${held} The token does not tell your delegate.`;
  if (delegate === 0n) return `${held} You have no delegate, so your own tokens count for nobody.`;
  if (delegate === BigInt(account)) return `${held} You are your own delegate.`;

  return `${held} Your own tokens count for your delegate, 0x${delegate.toString(16).padStart(40, "0")}.`;
}

interface MembershipProps {
  readonly dao: DaoState;
  readonly chainId: number;
  readonly proposals: readonly VoteState[];
}

function Membership({ dao: { name, token, decimals }, chainId, proposals }: MembershipProps) {
  const { wallet, account } = useWallet();
  const [power, setPower] = useState("");

  const read = (): void => {
    if (token === null || wallet === undefined || account === null) return;

    describePower(token, decimals, chainId, account, wallet).then(setPower, () => {
      setPower("Your wallet could not read your votes.");
    });
  };
  useEffect(read, [wallet, account]);

  return (
    <section class="panel">
      <h2>{name}</h2>
      {token === null ? (
        <p class="doubt">Its governor does not name the token that votes.</p>
      ) : (
        <>
          <p>
            <b>{power}</b>
          </p>
          <Delegation
            token={token}
            chainId={chainId}
            note="A change counts for votes that open later."
            onDone={read}
          />
        </>
      )}
      {account !== null && proposals.length > 0 && (
        <>
          <h3>The latest proposals</h3>
          <ul class="reasons">
            {proposals.slice(0, SHOWN_VOTES).map((vote) => (
              <OwnBallot key={vote.marketId} vote={vote} chainId={chainId} />
            ))}
          </ul>
          {proposals.length > SHOWN_VOTES && (
            <p class="small soft">
              <a href="#/">The tab Votes</a> has at least {proposals.length - SHOWN_VOTES} more.
            </p>
          )}
        </>
      )}
    </section>
  );
}

const CAST = {
  for: "You voted for.",
  against: "You voted against.",
  abstain: "You abstained.",
  unknown: "You voted.",
} as const;

function OwnBallot({ vote, chainId }: { readonly vote: VoteState; readonly chainId: number }) {
  const own = useOwnVote(vote, chainId);
  const notCast = vote.state === "active" ? "You have not voted yet." : "You did not vote.";

  return (
    <li>
      <a href={`#/vote/${vote.marketId}`}>“{vote.title || "No title"}”</a>{" "}
      {own === null || own.isUnread
        ? "Your vote has not been read."
        : own.cast === null
          ? notCast
          : CAST[own.cast]}
    </li>
  );
}
