import { Table } from "./chart.tsx";
import type { Player } from "./feeds.ts";
import { usd } from "./format.ts";

const SIDES = [
  ["guarded", "first", "Guarded by Breakwater"],
  ["control", "second", "Left alone"],
] as const;

/** A known loss on two equal markets, block by block. */
export function Incident({ run: { head, hours, isOver, result }, at }: Player) {
  const blocks = hours.slice(0, at + 1).flatMap(({ incident }) => incident ?? []);
  const now = blocks.at(-1);
  if (head === null || now === undefined) return null;
  const { vault } = now;
  const rows = blocks
    .toReversed()
    .map(({ second, feedUsd, marketUsd, isFrozen, guarded, control }) => [
      `${new Date(second * 1_000).toISOString().slice(11, 19)}: ${feedUsd.toPrecision(3)} / ${marketUsd.toPrecision(3)}`,
      `${usd(guarded.badDebtUsd)}${isFrozen ? ", frozen" : ""}`,
      usd(control.badDebtUsd),
    ]);
  return (
    <>
      <h1>{head.title}</h1>
      <p class="soft">{head.story}</p>
      <div class="sides">
        {SIDES.map(([side, tone, name]) => (
          <section key={side} class={`side ${tone}`}>
            <h2>{name}</h2>
            <p class="big">{usd(now[side].badDebtUsd)}</p>
            <p>of loans that nobody can repay</p>
            <p>The attacker has borrowed {usd(now[side].borrowedUsd)}.</p>
          </section>
        ))}
      </div>
      {vault && (
        <section>
          <h2>Two Morpho vaults, the same attack</h2>
          <Table
            head={["Vault", vault.isFrozen ? "Guarded, frozen" : "Guarded", "Left alone"]}
            rows={[
              ["Taken back into the vault", usd(vault.guarded.withdrawnUsd), usd(vault.control.withdrawnUsd)],
              ["Borrowed by the attacker", usd(vault.guarded.borrowedUsd), usd(vault.control.borrowedUsd)],
              ["Bad debt", usd(vault.guarded.badDebtUsd), usd(vault.control.badDebtUsd)],
            ]}
          />
          <p class="soft">The vaults are stand-ins. They lend on the real Morpho Blue.</p>
        </section>
      )}
      {isOver && at === hours.length - 1 && (
        <section>
          <h2>What it saved, and what it cannot</h2>
          {result.summary?.map((text) => (
            <p key={text}>{text}</p>
          ))}
        </section>
      )}
      <section>
        <h2>Block by block</h2>
        <Table head={["Time: feed / exchange, USD", "Bad debt, guarded", "Bad debt, alone"]} rows={rows} />
        {head.notes.map((note) => (
          <p key={note} class="soft">
            {note}
          </p>
        ))}
      </section>
    </>
  );
}
