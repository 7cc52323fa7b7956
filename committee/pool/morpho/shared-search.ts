// Each market of a vault has its own book, and all ask for the events of all markets. So one request serves them all.
import { isRefused } from "../../chain/logs.ts";
import type { PoolDeps, Search } from "../reader.ts";

export interface SharedSearch {
  readonly deps: PoolDeps;
  /** To be called after each reading, because a reorganisation may change the answers. */
  readonly forget: () => void;
}

export function shareSearch(deps: PoolDeps): SharedSearch {
  const answers = new Map<string, Promise<unknown>>();
  /** The places at which a market was allowed to search on. The others follow it there at no cost. */
  const allowed = new Set<number>();

  const send: PoolDeps["rpc"]["send"] = (method, params, ...rest) => {
    if (method !== "eth_getLogs") return deps.rpc.send(method, params, ...rest);

    const key = JSON.stringify(params);
    const answer = answers.get(key) ?? deps.rpc.send(method, params, ...rest);
    answers.set(key, answer);
    answer.catch((error: unknown) => isRefused(error) || answers.delete(key));
    return answer;
  };

  const share = (search: Search): Search => ({
    ...search,
    goesOn(blocksLeft, skippedBlocks) {
      if (!allowed.has(blocksLeft) && !search.goesOn(blocksLeft, skippedBlocks)) return false;

      allowed.add(blocksLeft);
      return true;
    },
  });

  return {
    deps: {
      ...deps,
      rpc: { send, block: (number, signal) => deps.rpc.block(number, signal) },
      search: deps.search && share(deps.search),
    },
    forget(): void {
      answers.clear();
      allowed.clear();
    },
  };
}
