import type { FundState } from "../../committee/page/timeline/types.ts";
import { span, utc, withNames } from "../format.ts";
import { ProposeLink } from "../propose/link.tsx";
import { TransactionLink } from "../transaction-link.tsx";

interface Props {
  /** Null if they are unknown. */
  readonly funds: readonly FundState[] | null;
  readonly chainId: number;
  readonly canPropose?: boolean | undefined;
  readonly now: number;
}

/** Whether the rewards flow and where the treasury lies, since when and why, and what changes that. */
export const Funds = ({ funds, ...shared }: Props) => (
  <section class="panel in-force">
    <h2>Rewards and treasury</h2>
    {funds === null && <p class="doubt">This node has not been able to read them.</p>}
    <ul>
      {funds?.map((fund, place) => (
        <Item key={place} {...fund} {...shared} />
      ))}
    </ul>
  </section>
);

function describeCause(cause: FundState["cause"], now: number): string {
  if (cause === undefined) return "";
  if (cause === null) return "This node's timeline does not say when or why that began.";

  return `${utc(cause.time)} (${span(Math.max(0, now - cause.time))} ago): ${cause.action} ${cause.reason}`;
}

const Item = ({
  title,
  isUnusual,
  cause,
  ending,
  proposal,
  chainId,
  canPropose,
  now,
}: FundState & Omit<Props, "funds">) => (
  <li class={isUnusual ? "caution" : "first"}>
    <b>{withNames(title, {})}</b>
    <p>{withNames(`${describeCause(cause, now)} ${ending}`, {})}</p>
    <div class="evidence">
      {cause?.txHash != null && <TransactionLink chainId={chainId} txHash={cause.txHash} />}
      {canPropose === true && proposal && (
        <ProposeLink proposal={proposal}>
          Propose to {proposal.calls === undefined ? "resume" : "let the score decide"}
        </ProposeLink>
      )}
    </div>
  </li>
);
