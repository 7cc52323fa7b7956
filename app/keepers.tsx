import type { KeeperActivity, ProtectionState } from "../committee/page/borrower/types.ts";
import type { KeeperService } from "../committee/jobs/deleverager/service.ts";
import { describeGap, describeStoppage } from "./keeper-words.ts";
import { count, moment, usd, withNames } from "./format.ts";

interface KeepersProps extends Pick<ProtectionState, "keeper" | "activity" | "leastDebtUsd"> {
  readonly debtUsd: number;
  /** Something in the loan keeps every keeper out. */
  readonly isBlocked: boolean;
  readonly isRun: boolean;
}

/** Who would come, as far as that is known. */
export function Keepers({ keeper, activity, leastDebtUsd, debtUsd, isBlocked, isRun }: KeepersProps) {
  // An older recording knows nothing of keepers.
  if (activity === undefined) return null;

  return (
    <>
      <h4>Keepers</h4>
      {keeper !== undefined && <OwnKeeper keeper={keeper} isBlocked={isBlocked} />}
      {keeper === undefined && !isRun && <p>This node runs no keeper.</p>}
      <Activity activity={activity} />
      {/* The gas price of a run's chain is not that of its story. */}
      {!isRun && (
        <LeastDebt leastDebtUsd={leastDebtUsd ?? null} debtUsd={debtUsd} isEstimate={keeper === undefined} />
      )}
    </>
  );
}

function OwnKeeper({
  keeper,
  isBlocked,
}: {
  readonly keeper: KeeperService | null;
  readonly isBlocked: boolean;
}) {
  if (keeper === null)
    return <p class="doubt">This node's keeper has not said whether it would repay this loan.</p>;

  const { isWorking, stoppage, gaps } = keeper;
  if (isWorking && gaps.length === 0)
    return (
      <p>
        This node's keeper is at work{isBlocked ? "." : ", and would repay this loan under the terms below."}
      </p>
    );

  return (
    <>
      {!isWorking && <p class="problem">{describeStoppage(stoppage)}</p>}
      {gaps.map((gap) => (
        <p key={gap.reason} class="problem">
          {withNames(describeGap(gap), {})}
        </p>
      ))}
    </>
  );
}

function Activity({ activity }: { readonly activity: KeeperActivity | null }) {
  if (activity === null)
    return <p class="doubt">Which keepers have repaid loans lately could not be read.</p>;

  const { since, keepers, repayments, latest } = activity;
  if (keepers === 0)
    return <p>No keeper has repaid a loan here since {moment(since)}. Nothing earlier was read.</p>;

  return (
    <>
      <p>
        Since {moment(since)}, {count(keepers, "keeper")} made {count(repayments, "repayment")} in this pool.
        {keepers > latest.length && ` The last ${latest.length} were:`}
      </p>
      <ul>
        {latest.map(({ keeper, repayments: own, lastAt }) => (
          <li key={keeper}>
            {withNames(keeper, {})}: {count(own, "repayment")}, last on {moment(lastAt)}
          </li>
        ))}
      </ul>
    </>
  );
}

interface LeastDebtProps {
  readonly leastDebtUsd: number | null;
  readonly debtUsd: number;
  readonly isEstimate: boolean;
}

function LeastDebt({ leastDebtUsd, debtUsd, isEstimate }: LeastDebtProps) {
  if (leastDebtUsd === null) return <p>The smallest loan that is worth a keeper's gas is not known.</p>;

  return (
    <p class={debtUsd < leastDebtUsd ? "problem" : undefined}>
      At today's gas price a loan like this is worth a keeper's gas from a debt of{" "}
      {isEstimate && "an estimated "}
      <b>{usd(Math.ceil(leastDebtUsd))}</b>. This one owes {usd(debtUsd)}. Gas often costs more in a crash.
    </p>
  );
}
