import type { CommitteeState, OutcomesState, PageState, SkillState } from "../committee/page/types.ts";
import { Table } from "./chart.tsx";
import type { Shown } from "./feeds.ts";
import { count, exactly, listNames, percent } from "./format.ts";
import { ENOUGH_DAYS, Trial, describeKind } from "./trial.tsx";

export function TrackRecord({ state, player }: Shown) {
  const { outcomes, committee, seatedModels = [] } = state;
  const models =
    player?.run.head?.members.map(({ model }) => model) ?? seatedModels.map(({ name }) => name ?? "");
  const changed = listChangedSeats(state);
  const judgedModels = models.map((name, member) => (changed.includes(member) ? "" : name));
  return (
    <>
      <h1>Record</h1>
      <Trial {...state} seatedModels={changed.length > 0 ? [] : seatedModels} />
      {changed.length > 0 && (
        <p class="doubt">
          The model of {listNames(changed.map((member) => `node ${member}`))} has changed in the last 30 days.
          The errors below include the earlier model's forecasts, so they do not rate the new one.
        </p>
      )}
      <section class="panel">
        <h2>Forecasts, and what came of them</h2>
        {outcomes === null ? (
          <p>This node is still reading the last month.</p>
        ) : (
          <Forecasts {...outcomes} models={judgedModels} />
        )}
      </section>
      <Health {...committee} models={models} kinds={seatedModels.map(describeKind)} />
    </>
  );
}

/** Members with a judged forecast from another model than the one that they have now. */
function listChangedSeats({ outcomes, seatedModels = [] }: PageState): readonly number[] {
  return (outcomes?.members ?? [])
    .filter(({ member }) => member < seatedModels.length)
    .filter(({ member, modelHashes = [] }) =>
      modelHashes.some((hash) => hash !== seatedModels[member]?.modelHash),
    )
    .map(({ member }) => member);
}

/** What was forecast beside what came: the only measure of a forecaster. */
function Forecasts({ bins, days, skill, members = [], models }: OutcomesState & Pick<HealthProps, "models">) {
  if (bins.length === 0) return <p>No forecast is over yet: each looks a day ahead.</p>;
  return (
    <>
      {skill !== undefined && <Skill skill={skill} members={members} days={days} models={models} />}
      <h3>Did falls come as often as forecast?</h3>
      <p class="soft">Good forecasts have like figures on both sides.</p>
      <Table
        head={["Chance of a fall", "Forecasts with a fall"]}
        rows={bins.map(({ fromBps, toBps, forecasts, fell }) => [
          `${fromBps / 100} to ${percent(toBps)}`,
          `${percent((10_000 * fell) / forecasts)} of ${forecasts}`,
        ])}
      />
      <p class="soft">
        They are of {days === 1 ? "one day" : `${days} days`}. Forecasts of one day overlap, and count little
        more than a single one.
      </p>
    </>
  );
}

/** Errors that are closer than this are told as equal. */
const SAME_LOSS = 0.0005;

const isBetter = ({ brierLoss, baseLoss }: SkillState): boolean => brierLoss < baseLoss - SAME_LOSS;
const compared = (skill: SkillState): string =>
  isBetter(skill) ? "better" : skill.brierLoss > skill.baseLoss + SAME_LOSS ? "worse" : "no better";

/** A mean forecast this far from the base rate is worth a word. */
const BIAS_BPS = 500;

const biasOf = ({ meanBps, baseRateBps }: SkillState): string =>
  Math.abs(meanBps - baseRateBps) < BIAS_BPS
    ? ""
    : `, so it expected too ${meanBps < baseRateBps ? "few" : "many"} falls`;

/** The committee and each member beside somebody who always says the base rate, on the same forecasts. */
function Skill({
  skill,
  members,
  days,
  models,
}: Required<Omit<OutcomesState, "bins">> & Pick<HealthProps, "models">) {
  const base = percent(skill.baseRateBps);
  const rowOf = (one: SkillState) => [one.brierLoss.toFixed(3), one.baseLoss.toFixed(3), compared(one)];
  if (skill.baseLoss === 0)
    return (
      <p>
        <b>
          {skill.baseRateBps === 0 ? "None" : "Each"} of the forecasts whose time is over was followed by a
          fall, so they cannot be compared with a base rate.
        </b>
      </p>
    );
  return (
    <>
      <p>
        <b>
          The committee did {compared(skill)} than always saying {base}
        </b>
        , the share of forecasts that a fall came after.{" "}
        {members.length > 0 &&
          `${members.filter(isBetter).length} of ${members.length} nodes did better than that base rate. `}
        It forecast {percent(skill.meanBps)} on average{biasOf(skill)}.{" "}
        {days < ENOUGH_DAYS &&
          "So few days cannot tell skill from luck. The manual's page on the models has a test over two years."}
      </p>
      <div class="scrolls" tabIndex={0} role="region" aria-label="Errors">
        <Table
          head={["Who", "Error", "Base rate's error", "It did"]}
          rows={[
            ["Committee", ...rowOf(skill)],
            ...members.map((one) => [
              <>
                Node {one.member} <span class="soft wide">{models[one.member]}</span>
              </>,
              ...rowOf(one),
            ]),
          ]}
        />
      </div>
      <p class="soft">
        Error is the mean squared error, from 0 to 1. The base rate has an advantage: it is known only
        afterwards.
      </p>
    </>
  );
}

/** A round or two may be lost to a slow connection. */
const SILENT_ROUNDS = 3;

interface HealthProps extends CommitteeState {
  /** By member, where they are known. */
  readonly models: readonly string[];
  readonly kinds: readonly string[];
}

/** Who contributes, who lags, and how good each has been. */
function Seats({ seats, models, kinds }: Pick<HealthProps, "seats" | "models" | "kinds">) {
  if (seats.every(({ rounds }) => rounds === 0)) return null;
  const isWeighed = seats.some(({ weightBps }) => weightBps !== null);
  const isJudged = seats.some(({ brierLoss }) => brierLoss !== null);
  return (
    <div class="scrolls seats" tabIndex={0} role="region" aria-label="Nodes">
      <Table
        head={[
          kinds.length > 0 ? "Node (model today)" : "Node",
          "Rounds",
          ...(isWeighed ? ["Weight"] : []),
          ...(isJudged ? ["Ledger's error"] : []),
        ]}
        rows={seats.map(({ member, rounds, heard, silentFor, suspended, weightBps, brierLoss }) => [
          <>
            {member} {kinds[member] !== undefined && `(${kinds[member]})`}{" "}
            <span class="soft wide">{models[member]}</span>
          </>,
          <>
            {heard} of {rounds}
            {suspended && <b> suspended</b>}
            {!suspended && silentFor >= SILENT_ROUNDS && <b> silent for {silentFor} rounds</b>}
          </>,
          ...(isWeighed ? [weightBps === null ? "unknown" : exactly(weightBps)] : []),
          ...(isJudged ? [brierLoss?.toFixed(3) ?? "none yet"] : []),
        ])}
      />
      {isJudged && (
        <p class="soft">
          The ledger on chain sets the weights by these errors. It counts other forecasts than the comparison
          above, and a node keeps its error when it changes its model.
        </p>
      )}
    </div>
  );
}

const OUTCOMES: Readonly<Record<string, string>> = {
  accepted: "Its report was accepted.",
  "no-quorum": "Those were too few.",
  "nothing-due": "No score had changed enough to be reported.",
  dropped: "The chain dropped its block; it begins anew.",
  "dry-run": "This node sends nothing.",
  failed: "It failed.",
};

/** For operators: the newest round, and what this node advises. */
function Health({ round, checks, needed, members, seats, models, kinds }: HealthProps) {
  const failed = checks.filter(({ ok }) => !ok);
  return (
    <section class="panel">
      <h2>The committee</h2>
      {round === null ? (
        <p>This node has not taken part in a round yet.</p>
      ) : (
        <p>
          In round {round.number}, {round.members.length} of {members} nodes gave their scores; {needed} must.{" "}
          {OUTCOMES[round.outcome ?? ""] ?? "It is under way."}
        </p>
      )}
      <Seats seats={seats} models={models} kinds={kinds} />
      {failed.length > 0 && (
        <details>
          <summary>This node has {count(failed.length, "problem")} for its operator</summary>
          <ul>
            {failed.map(({ name, advice }) => (
              <li key={name}>
                <b>{name}</b>: {advice}
              </li>
            ))}
          </ul>
        </details>
      )}
      {checks.length > 0 && failed.length === 0 && <p>This node finds nothing wrong with itself.</p>}
    </section>
  );
}
