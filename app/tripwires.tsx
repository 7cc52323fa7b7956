import { isOfOwnRule, isOpen } from "../committee/jobs/tripwires/types.ts";
import type {
  AlertState,
  OutflowAlert,
  OwnRuleState,
  TripwiresState,
} from "../committee/jobs/tripwires/types.ts";
import { count, listNames, price, utc } from "./format.ts";
import { describeOutflow } from "./outflow.ts";

interface Props {
  /** Undefined where the node has no tripwires. */
  readonly tripwires: TripwiresState | undefined;
}

type Named = Pick<AlertState, "name" | "pool">;

function titleOf(alert: AlertState): string {
  const { name, rule, time, endedAt, isFrozen } = alert;
  if (isOpen(alert))
    return `${isFrozen ? `${name} was frozen` : `Alert for ${name}`} (${rule}, ${utc(time)}).`;

  const end = endedAt === undefined ? "" : ` to ${utc(endedAt)}`;

  return `The alert for ${name} has ended (${rule}, ${utc(time)}${end})${isFrozen ? ", but its freeze stands" : ""}.`;
}

/** An alert's own sentence is of its beginning. */
function describeCourse(alert: AlertState): string {
  const { rule, time, sentence, prices, isActive } = alert;
  const isNewer = prices !== undefined && prices.at > time && rule !== "price-jump";
  const now = isNewer
    ? ` Now the pool has ${price(prices.poolUsd)}, and the market ${price(prices.referenceUsd)}.`
    : "";

  return isActive && !isNewer ? sentence : `At its beginning: “${sentence}”${now}`;
}

function Alert({ canPropose, ...alert }: AlertState & { readonly canPropose: boolean }) {
  const { pool, asset, outcome, isUnresolved, isFrozen, lift } = alert;

  return (
    <div
      class={isOpen(alert) ? "trouble incident" : "incident"}
      role={isOpen(alert) ? "alert" : undefined}
      style="overflow-wrap: anywhere"
    >
      <p>
        <strong>{titleOf(alert)}</strong> {describeCourse(alert)} {outcome}{" "}
        {isUnresolved && "No working source has agreed with the pool's price since."}
      </p>
      {isFrozen && canPropose && (
        <a class="button" href={`#/propose/reopen-${pool}-${asset}`}>
          Propose to reopen
        </a>
      )}
      {(isOpen(alert) || isFrozen) && (
        <details>
          <summary>How the DAO lifts a freeze</summary>
          <ol>
            {lift.map((call) => (
              <li key={call}>{call}</li>
            ))}
          </ol>
        </details>
      )}
    </div>
  );
}

const keyOf = ({ pool, asset, rule, block }: AlertState): string => `${pool} ${asset} ${rule} ${block}`;

/** An asset's name, with its pool where several pools have it. */
const nameAmong = (all: readonly Named[], { name, pool }: Named): string =>
  all.some((one) => one.name === name && one.pool !== pool) ? `${name} in ${pool.slice(0, 6)}…` : name;

/**
 * The lowest comes first. An undone freeze leads, because an older alert may still say "frozen". A rule of the DAO's own that only
 * alerts may be open for weeks, and must not hide one that acts.
 */
function rankOf(alert: AlertState): number {
  if (alert.rule === "undone") return 0;
  if (alert.isFrozen) return 1;

  return isOfOwnRule(alert) && alert.mode === "alert" ? 3 : 2;
}

/** For each asset, the gravest alert that holds now. */
function bannersOf(alerts: readonly AlertState[]): readonly AlertState[] {
  const open = alerts.filter(isOpen).toSorted((a, b) => rankOf(a) - rankOf(b));

  return open.filter(
    (alert) => alert === open.find((one) => one.pool === alert.pool && one.asset === alert.asset),
  );
}

const Alerts = ({
  alerts,
  assets,
  canPropose = false,
}: Pick<TripwiresState, "alerts" | "assets"> & { readonly canPropose?: boolean }) => (
  <>
    {alerts.map((alert) => (
      <Alert key={keyOf(alert)} {...alert} name={nameAmong(assets, alert)} canPropose={canPropose} />
    ))}
  </>
);

const listOutflows = (tripwires: TripwiresState | undefined): OutflowAlert[] =>
  (tripwires?.outflows ?? []).flatMap(({ alert }) => alert ?? []);

const Outflow = (alert: OutflowAlert) => (
  <div class="trouble" role="alert" style="overflow-wrap: anywhere">
    <p>
      <strong>
        {describeOutflow(alert)} ({utc(alert.time)}).
      </strong>{" "}
      It may be a large withdrawal or a theft.
    </p>
    <details>
      <summary>The reserves and the transactions</summary>
      <p>
        {alert.sentence} {alert.outcome}
      </p>
    </details>
  </div>
);

/** On every page. Above votes they take one line, so that the first screen stays with the decision. */
export function TripwireAlerts({
  tripwires,
  isBrief,
  canPropose,
}: Props & Readonly<Record<"isBrief" | "canPropose", boolean>>) {
  const alerts = bannersOf(tripwires?.alerts ?? []);
  const outflows = listOutflows(tripwires);
  if (tripwires === undefined || alerts.length + outflows.length === 0) return null;

  const names = [
    ...alerts.map((alert) => nameAmong(tripwires.assets, alert)),
    ...(outflows.length > 0 ? ["a large outflow"] : []),
  ];
  const banners = (
    <>
      <Alerts alerts={alerts} assets={tripwires.assets} canPropose={canPropose} />
      {outflows.map((outflow) => (
        <Outflow key={outflow.sentence} {...outflow} />
      ))}
    </>
  );
  if (!isBrief) return banners;

  return (
    <details class="brief-alerts">
      <summary>Market alert: {listNames(names)}</summary>
      {banners}
    </details>
  );
}

/** A trip that concerns no listed asset has no alert, and so stands here. */
function OwnRules({
  rules,
  alerts,
}: Pick<TripwiresState, "alerts"> & { readonly rules: readonly OwnRuleState[] }) {
  const troubles = rules.flatMap(({ name, trip, fault }) => [
    ...(trip === null || alerts.some(({ sentence }) => sentence === trip) ? [] : [trip]),
    ...(fault === null ? [] : [`The rule "${name}" is blind. ${fault}`]),
  ]);

  return (
    <>
      <p>This node also watches other contracts, by {count(rules.length, "rule")} of the DAO's own.</p>
      {troubles.map((sentence) => (
        <p key={sentence} class="trouble">
          {sentence}
        </p>
      ))}
    </>
  );
}

/** What the tripwires watch, what they cannot see, and what they have said. */
export function Tripwires({ tripwires }: Props) {
  if (tripwires === undefined) return null;
  const { block, problems, assets, alerts, olderAlerts, ownRules = [] } = tripwires;
  const blind = assets.filter(({ isBlind }) => isBlind).map((asset) => nameAmong(assets, asset));
  const faults = assets.flatMap(({ name, faults: own }) => own.map((fault) => `${name}: ${fault}`));
  const unweighed = (tripwires.outflows ?? [])
    .filter(({ limitUsd }) => limitUsd === null)
    .map(({ pool }) => `The cash of ${pool} cannot be read, so a drain of it would not be noticed.`);
  return (
    <section style="overflow-wrap: anywhere">
      <h2>Checks at every block</h2>
      <p>
        {block === null
          ? "No block has been checked yet."
          : `Prices and supplies of ${assets.length} assets were last checked at block ${block}.`}
      </p>
      {blind.length > 0 && (
        <p class="trouble">
          <strong>Blind: {blind.join(", ")}.</strong> No independent price is compared with the pool's own, so
          a wrong feed may go unnoticed.
        </p>
      )}
      {[...problems, ...unweighed, ...faults].map((sentence) => (
        <p key={sentence} class="soft">
          {sentence}
        </p>
      ))}
      {ownRules.length > 0 && <OwnRules rules={ownRules} alerts={alerts} />}
      <Alerts
        alerts={alerts.filter((alert) => !bannersOf(alerts).includes(alert)).reverse()}
        assets={assets}
      />
      {olderAlerts !== undefined && (
        <p class="small soft">The list leaves out {count(olderAlerts, "older alert")}.</p>
      )}
    </section>
  );
}

/** All that a node without a seat says of markets. */
export const AlertsPage = ({ tripwires }: Props) => (
  <>
    <h1>Alerts</h1>
    {tripwires === undefined && <p>This node watches no pool.</p>}
    {tripwires?.block != null &&
      tripwires.alerts.length + listOutflows(tripwires).length === 0 &&
      (tripwires.ownRules ?? []).every(({ trip }) => trip === null) && <p>This node has raised no alert.</p>}
    <Tripwires tripwires={tripwires} />
  </>
);
