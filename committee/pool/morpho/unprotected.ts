import type { Vault } from "./vault.ts";

/**
 * Says behind which routes a freeze leaves a Vault V2's money, each in a clause.
 * @param readsFirstRoutes false for Breakwater's adapter of 0.8.0 or before, which skips Morpho's first market adapter
 */
export function describeUnprotected({ unread, routes = [] }: Vault, readsFirstRoutes: boolean): string[] {
  const skipped = routes.filter(
    ({ kind, ids }) => !readsFirstRoutes && kind === "by-params" && ids.length > 0,
  );

  return [
    ...unread.map(
      (route) =>
        `the money behind the route ${route} is unprotected, because its markets cannot be read: an allocator must take it out`,
    ),
    ...skipped.map(
      ({ address }) =>
        `the money behind the route ${address} is unprotected, because Breakwater's adapter is too old to read it: replace that adapter, or let an allocator take the money out`,
    ),
  ];
}
