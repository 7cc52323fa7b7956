// The manual's table of protocols. The suite in test/protocols holds each protocol to the file that the table is made from.
import { readFileSync } from "node:fs";
import { pageTable } from "./block.ts";

export const PROTOCOLS_BEGIN = "<!-- generated from test/protocols/promises.json: npm run docs -->";

interface Leak {
  readonly how: string;
  readonly usd: number;
  readonly isStoppedByPause?: boolean;
}

export interface Promises {
  readonly title: string;
  /** What a freeze does. */
  readonly freeze: string;
  /** What a borrower can still take, because the protocol has no switch against it that spares the other users. */
  readonly leak: Leak | null;
  readonly otherLeak?: Leak;
  /** What the pool loses through the loans of honest borrowers, to somebody who has no loan. */
  readonly sharedLoss?: Leak;
  /** What a wrong price still costs under the freeze, and under a hold where there is one. Null where the case cannot arise. */
  readonly hold: Readonly<Partial<Record<"stops" | "whyNone", string>>> &
    Readonly<Record<"overpricedUsd" | "liquidatedUsd" | "cheapDebtUsd", number | null>>;
  /** By rung, what honest users can no longer do. */
  readonly refused: Readonly<Record<string, readonly string[]>>;
}

const ACTIONS: Readonly<Record<string, string>> = {
  borrow: "new loans against other assets",
  withdraw: "withdrawals of other collateral",
  redeem: "lenders' withdrawals",
  repay: "repayments",
  liquidate: "liquidations",
};

const listPromises = (): Promises[] =>
  Object.values(JSON.parse(readFileSync("test/protocols/promises.json", "utf8")) as Record<string, Promises>);

export function renderHolds(): string {
  const rows = listPromises().map(({ title, hold }) => [
    title,
    hold.stops ?? `None. ${hold.whyNone ?? ""}`,
    ...[hold.overpricedUsd, hold.liquidatedUsd, hold.cheapDebtUsd].map(
      (usd) => usd?.toLocaleString("en-US") ?? "not lent",
    ),
  ]);

  return pageTable(
    ["protocol", "a hold", "collateral tripled", "collateral 35 % low", "debt at a third"],
    rows,
  );
}

export function renderProtocols(): string {
  const rows = listPromises().map(({ title, freeze, leak, otherLeak, sharedLoss, refused }) => {
    const leaks = [leak ?? [], otherLeak ?? [], sharedLoss ?? []]
      .flat()
      .map(({ how, usd }) => `**USD ${usd.toLocaleString("en-US")}.** ${how}`);
    const stopped = refused["freeze"]?.map((action) => ACTIONS[action] ?? action) ?? [];

    return [title, freeze, stopped.join(", ") || "nothing", leaks.join(" ") || "nothing"];
  });

  return pageTable(
    ["protocol", "a freeze", "loans and withdrawals that it stops for others", "what can still be taken"],
    rows,
  );
}
