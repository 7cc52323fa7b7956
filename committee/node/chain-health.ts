import type { HealthCheck } from "../lib/http-server.ts";
import type { Metrics } from "../lib/metrics.ts";

/** What every node knows of its access to the chain. */
export interface ChainHealth {
  readonly started: boolean;
  readonly healthyEndpoints: number;
  readonly endpoints: number;
  /** Milliseconds since the head was last read. */
  readonly headAgeMs: number;
  readonly headMaxAgeMs: number;
  /** A sentence for each endpoint that has stalled, trails or is doubted. */
  readonly endpointFaults?: readonly string[];
  /** Why the head is stale although an endpoint answers. */
  readonly staleness?: string | false;
  readonly storeFailure?: string | null;
  readonly sendingFailure?: string | false;
}

/** What is wrong by the name of its check, with what to do about it; false where all is well. */
export type Problems = Readonly<Record<string, string | false>>;

export const toChecks = (problems: Problems): readonly HealthCheck[] =>
  Object.entries(problems).map(([name, advice]) =>
    advice === false ? { name, ok: true } : { name, ok: false, advice },
  );

export const NO_ENDPOINT = `No RPC endpoint answers: check "chain.rpcUrls".`;

export function describeNoEndpoint({ healthyEndpoints, endpointFaults = [] }: ChainHealth): string | false {
  if (healthyEndpoints > 0) return false;

  return endpointFaults.length === 0
    ? NO_ENDPOINT
    : `${endpointFaults.join(" ")} No other answers: check "chain.rpcUrls".`;
}

/** The checks of what every job needs: a fresh head, a store, and a way into blocks. */
export const listMachineProblems = (health: ChainHealth): Problems => ({
  head: describeOldHead(health) || (health.staleness ?? false),
  store: health.storeFailure ?? false,
  sending: health.sendingFailure ?? false,
});

export const describeOldHead = ({ headAgeMs, headMaxAgeMs }: ChainHealth): string | false =>
  headAgeMs > headMaxAgeMs &&
  "No endpoint has answered with a block for a while: check the chain's endpoints.";

export function showResults(checks: readonly HealthCheck[], metrics: Metrics): void {
  for (const { name, ok } of checks) metrics.set("breakwater_check_ok", Number(ok), { check: name });
}
