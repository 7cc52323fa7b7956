import { id } from "ethers";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import type { HealthCheck } from "../lib/http-server.ts";
import type { Block } from "../market/chain-reader.ts";
import type { Channels } from "../network/channels.ts";
import type { NodeDeps } from "../parts.ts";
import type { BorrowerStore } from "../pool/store.ts";
import { Alerts } from "./alerts.ts";
import { Freezer } from "./freezer.ts";
import type { Findings } from "./freezer.ts";
import { Freezes } from "./freezes.ts";
import { Job } from "./job.ts";
import { UnknownPoolError } from "./listings.ts";
import { guardianOf, marketsOf, planOf, poolsOf } from "./plans.ts";
import type { TripwireConfig } from "./plans.ts";
import { SignatureBook } from "./signatures.ts";
import type { TripwiresState } from "./types.ts";
import { pin, Watcher } from "./watcher.ts";

/** What members say about orders is marked so. A node of an earlier release drops it, and keeps the session. */
export const TRIPWIRES_SUBJECT = id("Breakwater tripwires 1") as Hex;

/** After so many seconds of the chain a pool is surveyed again. */
const SURVEY_SECONDS = 600n;
/** After a failure, or when a price goes missing, a survey waits so long. */
const RETRY_SECONDS = 30n;
/** One look may fail. So many in a row are told. */
const BLIND_AFTER = 3;
/** An asset with named sources may be blind for this long before that is told. */
const BLIND_SECONDS = 300;

/** One pool, and how far it has been seen to. */
interface Post {
  readonly looking: Job;
  readonly surveying: Job;
  watcher: Watcher | null;
  surveyedAt: bigint;
  head: Block | null;
  problem: string | null;
  failures: number;
  /** By asset. */
  due: ReadonlyMap<Hex, Findings>;
  readonly freezers: Map<Hex, Freezer>;
  /** By asset, unix seconds. */
  readonly blindSince: Map<Hex, number>;
}

/** Looks at every lending pool between the rounds, tells of what trips, and has it frozen where a rule says `act`. */
export class TripwireKeeper {
  readonly #deps: NodeDeps & { readonly signal: AbortSignal };
  readonly #config: TripwireConfig;
  readonly #stop = new AbortController();
  readonly #posts = new Map<Hex, Post>();
  readonly #store: BorrowerStore;
  readonly #alerts: Alerts;
  readonly #freezes: Freezes;
  readonly #book: SignatureBook;
  #head: Block | null = null;

  constructor(deps: NodeDeps, config: TripwireConfig, channels: Channels) {
    this.#deps = { ...deps, signal: this.#stop.signal };
    this.#config = config;
    this.#store = forgiving(deps);
    this.#alerts = new Alerts(this.#deps);
    this.#freezes = new Freezes(deps.config.chain.oracle, deps.rpc, this.#store);
    this.#book = new SignatureBook({
      member: deps.config.member,
      channel: channels.channel(TRIPWIRES_SUBJECT),
      isListed: (marketId) => this.#markets().some((market) => market.id === marketId),
      onHeard: () => {
        for (const post of this.#posts.values()) this.#act(post);
      },
      onRefused: () => {
        deps.metrics.count("breakwater_refusals_total", { reason: "tripwire-malformed" });
      },
    });
    void this.#book.start();
  }

  get state(): TripwiresState {
    const posts = [...this.#posts.values()];
    const looked = posts.flatMap(({ head }) => (head === null ? [] : Number(head.number)));
    return {
      block: looked.length === 0 ? null : Math.min(...looked),
      problems: posts.flatMap(({ problem, watcher }) => problem ?? watcher?.survey.problems ?? []),
      assets: posts.flatMap(({ watcher, failures }) =>
        (watcher?.coverage() ?? []).map((one) => (failures < BLIND_AFTER ? one : { ...one, isBlind: true })),
      ),
      alerts: this.#alerts.all,
    };
  }

  get check(): HealthCheck {
    const blind = [...this.#posts.values()].flatMap(({ problem, failures }) =>
      failures < BLIND_AFTER ? [] : (problem ?? []),
    );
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
    for (const pool of poolsOf(this.#config, this.#markets())) {
      const post = this.#posts.get(pool) ?? this.#openPost(pool);
      this.#posts.set(pool, post);
      post.looking.ask();
    }
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#book.close();
    for (const { looking, surveying, freezers } of this.#posts.values()) {
      await Promise.all([looking.done, surveying.done]);
      for (const freezer of freezers.values()) await freezer.idle();
    }
  }

  #markets() {
    return this.#deps.contexts.current?.roster.markets ?? [];
  }

  #openPost(pool: Hex): Post {
    const { log, metrics, signal } = this.#deps;
    const onBlind = (error: unknown) => {
      if (signal.aborted) return;
      post.due = new Map();
      if (error instanceof UnknownPoolError && post.problem === null)
        log.warn({ event: "tripwire.unsupported", pool }, error.message);
      post.problem = messageOf(error);
      if (error instanceof UnknownPoolError) return;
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
      looking: new Job(() => this.#look(pool, post).catch(onBlind)),
      surveying: new Job(async () => post.watcher?.refresh(this.#head as Block).catch(onUnsurveyed)),
      watcher: null,
      surveyedAt: 0n,
      head: null,
      problem: null,
      failures: 0,
      due: new Map(),
      freezers: new Map(),
      blindSince: new Map(),
    };
    return post;
  }

  async #look(pool: Hex, post: Post): Promise<void> {
    const { rpc, config, signal, log, metrics } = this.#deps;
    const [head, deps] = [
      this.#head as Block,
      { rpc, multicall: config.chain.multicall, signal, store: this.#store },
    ];
    const age = head.timestamp - post.surveyedAt;
    if (post.watcher === null) {
      if (age < RETRY_SECONDS && (post.failures === 0 || post.failures >= BLIND_AFTER)) return;
      post.surveyedAt = head.timestamp;
      const plan = planOf(pool, this.#config, () => this.#markets());
      post.watcher = await Watcher.open(plan, head, deps);
      const fields = { event: "tripwire.ready", pool, pastSeconds: post.watcher.span };
      log.info({ ...fields, assets: post.watcher.coverage() }, "The tripwires watch a pool.");
    } else if (age >= (post.failures > 0 || post.watcher.hasLostPrice ? RETRY_SECONDS : SURVEY_SECONDS)) {
      post.surveyedAt = head.timestamp;
      post.surveying.ask();
    }
    const [watcher, now, guardian] = [post.watcher, Number(head.timestamp), guardianOf(config)];
    await watcher.advance(head);
    const ended = guardian && (await this.#freezes.follow(watcher, guardian, head, pin(head, deps)));
    for (const [asset, outcome] of ended ?? []) this.#alerts.conclude(pool, asset, outcome);
    const findings = watcher.findings().map((one) => ({ ...one, answer: this.#freezes.answerTo(one) }));
    this.#alerts.see(pool, findings, now, (asset) => marketsOf(this.#markets(), pool, asset)[0]?.id);
    const due = findings.filter(({ mode, answer }) => mode === "act" && answer === null);
    post.due = Map.groupBy(due, ({ asset }) => asset) as unknown as Post["due"];
    this.#alerts.sighted({ pool });
    this.#noteBlindness(watcher, post, now);
    [post.head, post.problem, post.failures] = [head, null, 0];
    metrics.count("breakwater_tripwire_looks_total", { outcome: "done" });
    metrics.set("breakwater_tripwire_block", Number(head.number), { pool });
    this.#act(post);
  }

  /** An asset that nobody named a source for is blind by choice: that is shown, and not sent. */
  #noteBlindness(watcher: Watcher, { blindSince }: Post, now: number): void {
    const { pool, sourcesOf } = watcher.plan;
    for (const { asset, name } of watcher.survey.assets) {
      const [isBlind, since] = [watcher.isBlind(asset), blindSince.get(asset) ?? now];
      this.#deps.metrics.set("breakwater_tripwire_blind", Number(isBlind), { pool, asset });
      if (!isBlind) {
        this.#alerts.sighted({ pool, asset, name });
        blindSince.delete(asset);
        continue;
      }
      blindSince.set(asset, since);
      const { feeds, exchanges } = sourcesOf(asset);
      if (now - since < BLIND_SECONDS || feeds.length + exchanges.length === 0) continue;
      const faultsOf = () => watcher.coverage().find((one) => one.asset === asset)?.faults ?? [];
      this.#alerts.blind({ pool, asset, name }, () => faultsOf().join(" ") || "Its rules are off.");
    }
  }

  #act({ due, freezers, head }: Post): void {
    const { config, contexts } = this.#deps;
    const [guardian, roster] = [guardianOf(config), contexts.current?.roster];
    if (guardian === undefined || roster === undefined || head === null) return;
    for (const asset of due.keys()) {
      if (freezers.has(asset)) continue;
      const freezer = new Freezer({
        ...this.#deps,
        member: config.member,
        turnMs: this.#config.tripwires.stageMs,
        book: this.#book,
        contracts: { ...config.chain, guardian },
        onOutcome: (finding, outcome) => {
          if (outcome.frozen !== undefined) this.#freezes.begin(finding, outcome.frozen);
          this.#alerts.conclude(finding.watcher.plan.pool, asset, outcome);
        },
      });
      freezers.set(asset, freezer);
    }
    for (const [asset, freezer] of freezers) freezer.see(due.get(asset), head, roster);
  }
}

/** A full disk must not stop a freeze. */
const forgiving = ({ store, log }: NodeDeps): BorrowerStore => ({
  borrowersOf: (key) => store.borrowersOf(key),
  forgetAccounts: () => undefined,
  saveBorrowers: (...notes) => {
    try {
      store.saveBorrowers(...notes);
    } catch (error) {
      const fields = { event: "tripwire.unstored", reason: messageOf(error) };
      log.warn(fields, "The store failed: after a restart the tripwires will know less.");
    }
  },
});

/** Null where the configuration has no section `tripwires`. */
export function assembleTripwires(deps: NodeDeps, channels: Channels): TripwireKeeper | null {
  const { tripwires } = deps.config;
  return tripwires === undefined ? null : new TripwireKeeper(deps, { ...deps.config, tripwires }, channels);
}
