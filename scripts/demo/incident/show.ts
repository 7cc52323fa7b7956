import type { Picture } from "../picture.ts";
import type { Common, RunLine } from "../recording.ts";
import { committeeRow, rowOf, short, usd } from "../screen.ts";
import type { Teller } from "../screen.ts";
import type { IncidentBlock, IncidentSum } from "./result.ts";

const WIDTHS = [6, 8, 9, 9, 17, 15];
const HEAD = ["block", "time", "feed", "exchange", "bad debt, guarded", "bad debt, alone"];
const [GUARDED, ALONE] = ["#1f6feb", "#c2362b"];

const clock = (second: number): string => new Date(second * 1_000).toISOString().slice(11, 19);
const price = (value: number): string => value.toPrecision(3);

export function tellIncident(): Teller<IncidentBlock, Common & IncidentSum> {
  const told = new Set<string>();
  const once = (rows: readonly string[]): string[] => rows.filter((row) => !told.has(row) && told.add(row));
  return (line) => {
    if (line.kind === "names") return [];
    if (line.kind === "end") {
      const { summary, committee, files } = line.result;
      const rounds = committee.reportsAccepted + committee.reportsMissed;
      return ["", ...summary, committeeRow(line.result, rounds), `Pictures: ${files.join(", ")}`];
    }
    const { block, second, feedUsd, marketUsd, isFrozen, guarded, control, vault } = line.incident;
    const cells = [
      String(block),
      clock(second),
      price(feedUsd),
      price(marketUsd),
      short(guarded.badDebtUsd),
      short(control.badDebtUsd),
    ];
    const alerts = (line.tripwires?.alerts ?? []).map(({ rule, sentence }) => `    ${rule}: ${sentence}`);
    const frozen = isFrozen ? ["    The members' order has frozen the guarded market."] : [];
    const withdrawn = vault?.guarded.withdrawnUsd
      ? [
          `    They have frozen the guarded vault, and taken ${usd(vault.guarded.withdrawnUsd)} out of its market.`,
        ]
      : [];
    return [
      ...once([rowOf(WIDTHS, HEAD)]),
      rowOf(WIDTHS, cells),
      ...once([...alerts, ...frozen, ...withdrawn]),
    ];
  };
}

export function summaryOf({
  guarded,
  control,
  tripwire,
  oneTransaction,
  vault,
}: Omit<IncidentSum, "summary" | "committee">): string[] {
  const { rule, blocksToFreeze, secondsToFreeze } = tripwire;
  return [
    secondsToFreeze === null
      ? "No order froze the guarded market."
      : `The rule ${rule ?? ""} froze the guarded market ${blocksToFreeze ?? ""} blocks after the first sign, ${secondsToFreeze} s after the start.`,
    `The guarded pool ends with ${usd(guarded.badDebtUsd)} of bad debt, its twin with ${usd(control.badDebtUsd)}. The twin has no caps.`,
    `No watcher stops the same attack in one transaction. It leaves ${usd(oneTransaction.control.badDebtUsd)} of bad debt, and ${usd(oneTransaction.guarded.badDebtUsd)} with caps that trail usage.`,
    ...(vault === undefined ? [] : vaultSummaryOf(vault)),
  ];
}

function vaultSummaryOf({
  guarded,
  control,
  suppliedUsd,
  savedUsd,
  tripwire,
}: NonNullable<IncidentSum["vault"]>): string[] {
  const { rule, secondsToFreeze } = tripwire;
  return [
    secondsToFreeze === null
      ? "No order froze the guarded Morpho vault."
      : `The rule ${rule ?? ""} froze the guarded Morpho vault ${secondsToFreeze} s after the start, and took ${usd(guarded.withdrawnUsd)} of its ${usd(suppliedUsd)} back.`,
    `That vault ends with ${usd(guarded.badDebtUsd)} of bad debt, its twin with ${usd(control.badDebtUsd)}: ${usd(savedUsd)} are saved. Only idle money can be, and most was idle here. The vaults are stand-ins on the real Morpho Blue.`,
  ];
}

export function drawIncident(
  { title, from }: RunLine,
  blocks: readonly IncidentBlock[],
  { tripwire }: IncidentSum,
): Picture {
  const curve = (name: string, color: string, of: (one: IncidentBlock["incident"]) => number) => ({
    name,
    color,
    points: blocks.map(({ hour, incident }) => [hour, of(incident)] as const),
  });
  const frozen = blocks.find(({ incident }) => incident.isFrozen);
  return {
    title,
    notes: [
      frozen === undefined
        ? "Nothing was frozen."
        : `The dotted line marks the freeze by the rule ${tripwire.rule ?? ""}.`,
    ],
    from,
    to: blocks.at(-1)?.hour ?? from,
    marks: frozen === undefined ? [] : [frozen.hour],
    panels: [
      {
        title: "Price, USD",
        format: (value) => value.toFixed(2),
        lines: [
          curve("exchange", ALONE, (one) => one.marketUsd),
          { ...curve("feed", GUARDED, (one) => one.feedUsd), dash: "6 4" },
        ],
      },
      {
        title: "Bad debt, USD",
        format: (value) => `${Number((value / 1e6).toFixed(2))}m`,
        lines: [
          curve("left alone", ALONE, (one) => one.control.badDebtUsd),
          curve("guarded", GUARDED, (one) => one.guarded.badDebtUsd),
        ],
      },
    ],
  };
}
