import type { OutcomesState, PageState, SkillState } from "../committee/page/types.ts";
import { Fold, Table } from "./chart.tsx";
import type { Shown } from "./feeds.ts";
import { count, listNames, percent, utc } from "./format.ts";
import { CalibrationChart, CourseChart, computeFellBps } from "./record-charts.tsx";
import { CommitteeHealth } from "./record-committee.tsx";
import { WholeCommittee } from "./record-status.tsx";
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
      {changed.length > 0 && (
        <p class="doubt">
          The model of {listNames(changed.map((member) => `node ${member}`))} has changed in the last 30 days.
          The errors below include the earlier model's forecasts, so they do not rate the new one.
        </p>
      )}
      {outcomes === null ? (
        <p class="panel">This node is still reading the last month.</p>
      ) : (
        <Forecasts {...outcomes} models={judgedModels} />
      )}
      <Trial {...state} seatedModels={changed.length > 0 ? [] : seatedModels} />
      <CommitteeHealth {...committee} models={models} kinds={seatedModels.map(describeKind)} />
      {player === null && committee.members > 0 && (
        <div class="panel topics">
          <Fold title="Could the committee act now?">{() => <WholeCommittee />}</Fold>
        </div>
      )}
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

interface ForecastsProps extends OutcomesState {
  /** By member, where they are known. */
  readonly models: readonly string[];
}

/** What was forecast beside what came: the only measure of a forecaster. */
function Forecasts(props: ForecastsProps) {
  const { bins, course, skill, days } = props;
  if (bins.length === 0) return <p class="panel">No forecast is over yet: each looks a day ahead.</p>;

  return (
    <>
      {skill !== undefined && <Skill skill={skill} days={days} />}
      <div class="record-charts">
        {course !== undefined && <CourseChart {...course} />}
        <CalibrationChart bins={bins} />
      </div>
      <div class="panel topics">
        <Fold title="These figures as tables">{() => <Tables {...props} />}</Fold>
      </div>
    </>
  );
}

/** Errors that differ by less than this share are told as equal. */
const SAME_LOSS = 0.005;

const isBetter = ({ brierLoss, baseLoss }: SkillState): boolean => brierLoss < baseLoss * (1 - SAME_LOSS);
const compared = (skill: SkillState): string =>
  isBetter(skill) ? "better" : skill.brierLoss > skill.baseLoss * (1 + SAME_LOSS) ? "worse" : "no better";

/** A mean forecast this far from the base rate is worth a word. */
const BIAS_BPS = 500;

const biasOf = ({ meanBps, baseRateBps }: SkillState): string =>
  Math.abs(meanBps - baseRateBps) < BIAS_BPS
    ? ""
    : `It expected too ${meanBps < baseRateBps ? "few" : "many"} falls.`;

/** The committee's one error, beside that of somebody who always says each asset's base rate. */
function Skill({ skill, days }: Required<Pick<OutcomesState, "skill" | "days">>) {
  const { brierLoss, baseLoss, baseRateBps, meanBps, forecasts } = skill;
  const isTooFew = days < ENOUGH_DAYS;
  const result =
    baseLoss === 0
      ? `A fall followed ${baseRateBps === 0 ? "none of the" : "all or none of each asset's"} forecasts, so their skill cannot be judged.`
      : `The committee did ${compared(skill)} than each asset's own base rate, which takes hindsight.`;

  return (
    <section class="panel">
      <h2>
        {isTooFew
          ? `Too few outcomes to judge the committee: ${count(days, "day")} cannot tell skill from luck.`
          : result}
      </h2>
      <ul class="record-figures">
        <li>
          <b>{percent(meanBps)}</b> mean forecast of a fall
        </li>
        <li>
          <b>{percent(baseRateBps)}</b> fell, of {forecasts.toLocaleString("en-US")} in {count(days, "day")}
        </li>
        <li>
          <b>{brierLoss.toFixed(3)}</b> error (Brier), lower is better
        </li>
      </ul>
      <p class="small soft">
        {isTooFew && `${result} `}
        {biasOf(skill)} {!isTooFew && "A month has few crashes. "}The manual has a test over two years.
      </p>
    </section>
  );
}

function Tables({ bins, course, skill, members = [], models }: ForecastsProps) {
  const listErrors = (one: SkillState): string[] => [
    one.brierLoss.toFixed(3),
    one.baseLoss.toFixed(3),
    compared(one),
  ];
  const spellFalls = (one: Record<"fell" | "forecasts", number>): string =>
    `${percent(computeFellBps(one))} of ${one.forecasts}`;

  return (
    <section>
      <p class="soft">
        The error is the mean squared error, from 0 to 1. An asset's base rate is the share of its forecasts
        that a fall followed, and has an advantage: it is known only afterwards. Forecasts of one day overlap,
        and count little more than a single one.
      </p>
      {skill !== undefined && skill.baseLoss > 0 && (
        <div class="scrolls" tabIndex={0} role="region" aria-label="Errors">
          <Table
            caption={
              members.length === 0
                ? undefined
                : `${members.filter(isBetter).length} of ${members.length} nodes did better than the base rate.`
            }
            head={["Who", "Error", "Base rate's error", "It did"]}
            rows={[
              ["Committee", ...listErrors(skill)],
              ...members.map((one) => [
                <>
                  Node {one.member} <span class="soft wide">{models[one.member]}</span>
                </>,
                ...listErrors(one),
              ]),
            ]}
          />
        </div>
      )}
      <Table
        head={["Chance of a fall", "Forecasts with a fall"]}
        rows={bins.map((bin) => [`${bin.fromBps / 100} to ${percent(bin.toBps)}`, spellFalls(bin)])}
      />
      {course !== undefined && (
        <Table
          head={["From", "Mean forecast", "Forecasts with a fall"]}
          rows={course.periods.map((one) => [utc(one.time), percent(one.meanBps), spellFalls(one)])}
        />
      )}
    </section>
  );
}
