import type { ChainDeps } from "../../node/chain-parts.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { HealthCheck } from "../../lib/http-server.ts";
import type { Block } from "../../chain/chain-reader.ts";
import type { Actor, ActorParts } from "./actor.ts";
import { Alerts } from "./alerts.ts";
import { BoundAlerts } from "./bound-alerts.ts";
import { Job } from "../../lib/job.ts";
import { UnknownPoolError } from "./listings.ts";
import type { Outbox } from "../../alerts/outbox.ts";
import { OutflowAlerts } from "./outflow/alerts.ts";
import { OwnRules } from "./own-rules/job.ts";
import { marketsOf, planOf, poolsOf } from "./plans.ts";
import type { TripwireConfig } from "./plans.ts";
import { GAP_RULES } from "./rules.ts";
import type { TripwiresState } from "./types.ts";
import { Watcher } from "./watcher.ts";

/** After so many seconds of the chain a pool is surveyed again. */
const SURVEY_SECONDS = 600n;
/** After a failure, or when a source begins to fail, a survey waits so long. */
const RETRY_SECONDS = 30n;
/** One look may fail. So many in a row are told. */
const BLIND_AFTER = 3;
/** An asset with named sources may be blind for this long before that is told. */
const BLIND_SECONDS = 300;

/** One pool, and how far it has been seen to. */
interface Post {
  readonly looking: Job;
  readonly surveying: Job;
  /** Apart from the looks, because it may search for transactions. */
  readonly weighingOutflow: Job;
  watcher: Watcher | null;
  surveyedAt: bigint;
  head: Block | null;
  problem: string | null;
  /** Whether no protocol of this node reads the pool. */
  isUnsupported: boolean;
  failures: number;
  /** By asset, since when its named sources do not work. Unix seconds. */
  readonly blindSince: Map<Hex, number>;
}

/** Makes what has assets frozen. Only a member has it. */
export type OpenActor = (parts: ActorParts) => Actor;

/** Looks at every lending pool with each block, tells of what trips, and has it frozen where a rule says `act`. */
export class TripwireJob {
  readonly #deps: ChainDeps & { readonly signal: AbortSignal };
  readonly #config: TripwireConfig;
  readonly #stop = new AbortController();
  readonly #posts = new Map<Hex, Post>();
  readonly #alerts: Alerts;
  readonly #bounds: BoundAlerts;
  readonly #outflows: OutflowAlerts | null;
  readonly #actor: Actor | null;
  readonly #own: OwnRules;
  readonly #started = Promise.withResolvers<undefined>();
  #head: Block | null = null;

  constructor(deps: ChainDeps, config: TripwireConfig, openActor?: OpenActor) {
    const { signal } = this.#stop;
    this.#deps = { ...deps, signal };
    this.#config = config;
    this.#alerts = new Alerts(this.#deps);
    this.#bounds = new BoundAlerts(this.outbox, deps.log);
    const { mode, ...limits } = config.tripwires.outflow ?? {};
    this.#outflows =
      mode === "off" ? null : new OutflowAlerts({ ...this.#deps, outbox: this.outbox }, limits);
    this.#actor =
      openActor?.({
        store: this.#deps.store,
        alerts: this.#alerts,
        turnMs: config.tripwires.stageMs,
        signal,
        listUncalm: (asset) => this.#own.listUncalm(asset),
        onOutcome: (pool, asset, outcome) => {
          this.#own.conclude(pool, asset, outcome);
        },
      }) ?? null;

    const ofOwnRules = {
      outbox: this.outbox,
      incidents: this.#alerts.incidents,
      guardian: this.#actor?.guardian,
      listWatchers: () => [...this.#posts.values()].flatMap(({ watcher }) => watcher ?? []),
      onUrgent: () => {
        for (const post of this.#posts.values()) post.looking.ask();
      },
    };
    this.#own = new OwnRules({ ...this.#deps, ...ofOwnRules }, config.tripwires.own ?? []);
  }

  /** The node's one queue to its webhook. */
  get outbox(): Outbox {
    return this.#alerts.outbox;
  }

  /** The pools that have had no successful look yet. A failed look is no check. */
  get uncheckedPools(): readonly Hex[] {
    return poolsOf(this.#config, this.#markets()).filter((pool) => {
      const { head = null, isUnsupported = false } = this.#posts.get(pool) ?? {};
      return head === null && !isUnsupported;
    });
  }

  /** Resolves when no pool is unchecked any more. */
  get started(): Promise<undefined> {
    return this.#started.promise;
  }

  get state(): TripwiresState {
    const { uncheckedPools } = this;
    const ownRules = this.#own.state;
    const now = Number(this.#head?.timestamp ?? 0n);
    const posts = [...this.#posts.values()];
    const looked = posts.flatMap(({ head }) => (head === null ? [] : Number(head.number)));
    return {
      block: looked.length === 0 ? null : Math.min(...looked),
      problems: posts.flatMap(({ problem, watcher }) => problem ?? watcher?.survey.problems ?? []),
      assets: posts.flatMap(({ watcher, failures }) =>
        (watcher?.coverage(now) ?? []).map((one) =>
          failures < BLIND_AFTER ? one : { ...one, isBlind: true },
        ),
      ),
      alerts: [...this.#alerts.all, ...this.#own.alerts],
      ...(this.#alerts.dropped > 0 && { olderAlerts: this.#alerts.dropped }),
      ...(uncheckedPools.length > 0 && { uncheckedPools }),
      ...(this.#outflows && { outflows: this.#outflows.state }),
      ...(ownRules.length > 0 && { ownRules }),
    };
  }

  get check(): HealthCheck {
    const failing = [...this.#posts.values()].flatMap(({ problem, failures }) =>
      failures < BLIND_AFTER ? [] : (problem ?? []),
    );
    // A member that can watch some pool is ready for its rounds. A node without a seat is there to watch.
    const unwatched = this.#actor === null ? this.#listUnwatched() : [];
    const blind =
      [failing, unwatched, this.#explainIdleness(), this.#listLost(), this.#own.faults].find(
        (one) => one.length > 0,
      ) ?? [];
    return {
      name: "tripwires",
      ok: blind.length === 0,
      ...(blind.length > 0 && { advice: blind.join(" ") }),
    };
  }

  /** Returns at once. */
  onHead(head: Block): void {
    if (this.#stop.signal.aborted) return;
    this.#head = head;
    this.#own.onHead(head);
    for (const pool of poolsOf(this.#config, this.#markets())) {
      const post = this.#posts.get(pool) ?? this.#openPost(pool);
      this.#posts.set(pool, post);
      post.looking.ask();
    }
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#own.close();
    for (const post of this.#posts.values()) {
      await Promise.all([post.looking.done, post.surveying.done]);
      await post.weighingOutflow.done;
    }
    await this.#actor?.close();
  }

  #markets() {
    return this.#actor?.markets ?? [];
  }

  #listUnwatched(): readonly string[] {
    return poolsOf(this.#config, []).flatMap((pool) => {
      const { head = null, problem = null, watcher = null } = this.#posts.get(pool) ?? {};
      if (head === null) return problem ?? `The pool ${pool} has not been looked at yet: wait.`;
      return watcher?.survey.problems ?? [];
    });
  }

  /** Why nothing at all is watched; empty where something is. */
  #explainIdleness(): readonly string[] {
    const posts = [...this.#posts.values()];
    if (posts.some(({ head, watcher }) => head !== null && watcher?.hasPrices === true)) return [];

    const { problems } = this.state;
    if (problems.length > 0) return problems;
    if (posts.some(({ head }) => head !== null)) return ["No pool gives a price for any of its assets."];

    return [
      posts.length > 0
        ? "No pool has been looked at yet: wait."
        : 'The tripwires know no pool to watch yet: wait, name one in "pools", or remove "tripwires" from node.json.',
    ];
  }

  /** The assets whose sources have failed for some minutes: those on `act`, or all if no asset has a working source left. */
  #listLost(): readonly string[] {
    const named = [...this.#posts.values()].flatMap(({ watcher, head, blindSince }) => {
      if (watcher === null || head === null) return [];

      return watcher.survey.assets.flatMap(({ asset, name }) => {
        const { feeds, exchanges } = watcher.plan.sourcesOf(asset);
        const modes = GAP_RULES.map((rule) => watcher.plan.modeOf(asset, rule));
        const isLost = Number(head.timestamp) - (blindSince.get(asset) ?? Infinity) >= BLIND_SECONDS;
        const isMeant = feeds.length + exchanges.length > 0 && modes.some((mode) => mode !== "off");

        return isMeant ? { name, isLost, acts: modes.includes("act") } : [];
      });
    });

    const areAllLost = named.every(({ isLost }) => isLost);
    const names = named.filter(({ isLost, acts }) => isLost && (acts || areAllLost)).map(({ name }) => name);

    return names.length === 0 ? [] : [`No source judges the price of ${names.join(", ")}: /status says why.`];
  }

  #openPost(pool: Hex): Post {
    const { log, metrics, signal } = this.#deps;
    const onBlind = (error: unknown) => {
      if (signal.aborted) return;
      this.#actor?.forget(pool);
      if (error instanceof UnknownPoolError && post.problem === null)
        log.warn({ event: "tripwire.unsupported", pool }, error.message);
      post.problem = messageOf(error);
      post.isUnsupported = error instanceof UnknownPoolError;
      if (post.isUnsupported) return;
      metrics.count("breakwater_tripwire_looks_total", { outcome: "failed" });
      if (++post.failures !== BLIND_AFTER) return;
      this.#alerts.blind({ pool }, () => messageOf(error));
      for (const { asset } of post.watcher?.survey.assets ?? [])
        metrics.set("breakwater_tripwire_blind", 1, { pool, asset });
    };
    const onUnsurveyed = (error: unknown) => {
      const fields = { event: "tripwire.unsurveyed", pool, reason: messageOf(error) };
      if (!signal.aborted) log.warn(fields, "A pool is watched as it was surveyed before.");
    };
    const post: Post = {
      looking: new Job(async () => {
        await this.#look(pool, post).catch(onBlind);
        if (this.uncheckedPools.length === 0 && !signal.aborted) this.#started.resolve(undefined);
      }),
      surveying: new Job(async () => post.watcher?.refresh(this.#head as Block).catch(onUnsurveyed)),
      weighingOutflow: new Job(async () =>
        this.#outflows?.follow(post.watcher as Watcher, this.#markets()).catch(onBlind),
      ),
      watcher: null,
      surveyedAt: 0n,
      head: null,
      problem: null,
      isUnsupported: false,
      failures: 0,
      blindSince: new Map(),
    };
    return post;
  }

  async #look(pool: Hex, post: Post): Promise<void> {
    const { rpc, config, signal, log, metrics } = this.#deps;
    const [head, deps] = [
      this.#head as Block,
      { rpc, multicall: config.chain.multicall, signal, store: this.#deps.store },
    ];
    const age = head.timestamp - post.surveyedAt;
    if (post.watcher === null) {
      if (age < RETRY_SECONDS && (post.failures === 0 || post.failures >= BLIND_AFTER)) return;
      post.surveyedAt = head.timestamp;
      const plan = planOf(pool, this.#config, () => this.#markets());
      post.watcher = await Watcher.open(plan, head, deps);
      const fields = { event: "tripwire.ready", pool, pastSeconds: post.watcher.span };
      log.info({ ...fields, assets: post.watcher.coverage() }, "The tripwires watch a pool.");
    } else if (age >= (post.failures > 0 || post.watcher.hasNewFailure ? RETRY_SECONDS : SURVEY_SECONDS)) {
      post.surveyedAt = head.timestamp;
      post.surveying.ask();
    }
    const { watcher } = post;
    const now = Number(head.timestamp);
    await watcher.advance(head);
    const findings = (await this.#actor?.answer(watcher, head)) ?? watcher.findings();
    const own = await this.#own.listDue(
      watcher,
      head,
      async (trip) => (await this.#actor?.answerOwn(trip, head)) ?? null,
    );
    this.#alerts.endUnwatched([...this.#posts.keys()], now);
    this.#alerts.see(pool, findings, now, (asset) => marketsOf(this.#markets(), pool, asset)[0]?.id);
    this.#alerts.followGaps(watcher, findings);
    this.#bounds.follow(pool, watcher.bounds, now);
    this.#alerts.sighted({ pool });
    this.#noteBlindness(watcher, post, now);
    [post.head, post.problem, post.failures] = [head, null, 0];
    post.isUnsupported = false;
    metrics.count("breakwater_tripwire_looks_total", { outcome: "done" });
    metrics.set("breakwater_tripwire_block", Number(head.number), { pool });
    this.#actor?.act(watcher, findings, head, own);
    post.weighingOutflow.ask();
  }

  /** An asset that nobody named an independent source for is blind by choice: that is shown, and not sent. */
  #noteBlindness(watcher: Watcher, { blindSince }: Post, now: number): void {
    const { pool } = watcher.plan;
    for (const { asset, name } of watcher.survey.assets) {
      const [isBlind, since] = [watcher.isBlind(asset), blindSince.get(asset) ?? now];
      this.#deps.metrics.set("breakwater_tripwire_blind", Number(isBlind), { pool, asset });
      if (!watcher.hasLostSources(asset)) {
        this.#alerts.sighted({ pool, asset, name });
        blindSince.delete(asset);
        continue;
      }
      blindSince.set(asset, since);
      if (now - since < BLIND_SECONDS) continue;
      const faultsOf = () => watcher.coverage().find((one) => one.asset === asset)?.faults ?? [];
      this.#alerts.blind({ pool, asset, name }, () => faultsOf().join(" ") || "Its rules are off.");
    }
  }
}

/** Null where the configuration has no section `tripwires`. */
export function assembleTripwires(deps: ChainDeps, openActor?: OpenActor): TripwireJob | null {
  const { tripwires, pools, feeds } = deps.config;
  return tripwires === undefined ? null : new TripwireJob(deps, { tripwires, pools, feeds }, openActor);
}
