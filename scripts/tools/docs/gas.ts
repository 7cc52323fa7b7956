import { readFileSync } from "node:fs";
import { pageTable } from "./block.ts";

const SNAPSHOT = "test/snapshots/gas.json";
export const GAS_BEGIN = `<!-- generated from ${SNAPSHOT}: npm run docs -->`;

type Figures<Name extends string> = Readonly<Record<Name, number>>;
type Report = Figures<"oneMarket5of7" | "perMarketAt10" | "perMarketAt50" | "oneMarket21of31">;

/** What the manual quotes of the snapshot. */
interface Gas {
  readonly report: Report & { readonly naive: Report };
  readonly ledger: Record<"oneMarket" | "tenMarkets", Figures<"commit" | "perMemberEvent" | "closeEpoch">>;
  readonly hooks: Figures<"tightenOne" | "tightenFurther" | "triggerCalm" | "triggerRaise" | "updateCap"> &
    Figures<"protect" | "deleverage" | "flashDeleverage" | "liquidation"> &
    Figures<"executeOne" | "executeFurther" | "executeSkipped">;
  readonly governance: { readonly added: Figures<"low" | "unscored" | "elevated"> };
  readonly liquidity: Record<"swap" | "warmSwap", Figures<"more">>;
}

const figure = (gas: number): string => gas.toLocaleString("en-US");
const sourceOf = (part: string): string => `(\`npm run bench -- ${part}\`)`;

const hooks = ({ hooks: gas }: Gas): string =>
  `On Aave v3.6, the steward's \`tighten\` costs ${figure(gas.tightenOne)} gas if it changes one market. Each further market adds ` +
  `${figure(gas.tightenFurther)}. The guardian's \`trigger\` costs ${figure(gas.triggerCalm)} gas for a calm ` +
  `market, and ${figure(gas.triggerRaise)} if it sets an LTV of 0. \`TrailingCaps.update\` costs ${figure(gas.updateCap)} gas for a ` +
  `cap that rises ${sourceOf("hooks")}.`;

const deleverager = ({ hooks: gas }: Gas): string =>
  `On Aave v3.6, a borrower's first call of \`protect\` costs ${figure(gas.protect)} gas. A repayment with \`deleverage\` costs ` +
  `${figure(gas.deleverage)} gas, or ${figure(gas.flashDeleverage)} with a flash loan and a withdrawal. For comparison, liquidating the same ` +
  `loan costs ${figure(gas.liquidation)} gas. Our keeper spends ${figure(gas.executeOne)} gas to repay one loan and sell its collateral. ` +
  `Each further loan in the same transaction adds ${figure(gas.executeFurther)} gas. A loan that another keeper has already repaid ` +
  `adds only ${figure(gas.executeSkipped)} ${sourceOf("hooks")}.`;

const governance = ({ governance: { added } }: Gas): string =>
  `From its creation to its execution, a proposal costs ${figure(added.low)} gas more with the risk gate if it gets the lowest risk ` +
  `class. The gate adds ${figure(added.elevated)} gas in the middle class, and ${figure(added.unscored)} if the proposal gets no ` +
  `score ${sourceOf("governance")}.`;

const liquidity = ({ liquidity: { swap, warmSwap } }: Gas): string =>
  `The hook adds ${figure(swap.more)} gas to a swap, or ${figure(warmSwap.more)} if the oracle was read in the same ` +
  `transaction ${sourceOf("liquidity")}.`;

const contracts = ({ report, ledger: { oneMarket, tenMarkets } }: Gas): string => {
  const beside = (key: keyof Report) => [figure(report[key]), figure(report.naive[key])];
  return pageTable(
    ["transaction", "gas", "naive contract"],
    [
      ["report of five of seven members, one market", ...beside("oneMarket5of7")],
      ["the same, each of ten markets", ...beside("perMarketAt10")],
      ["the same, each of fifty", ...beside("perMarketAt50")],
      ["report of 21 of 31 members, one market", ...beside("oneMarket21of31")],
      ["commitment of a member whom the report has left out", figure(oneMarket.commit), ""],
      ["settle and account, a member and event: one market a round", figure(oneMarket.perMemberEvent), ""],
      ["the same, ten markets a round", figure(tenMarkets.perMemberEvent), ""],
      ["`closeEpoch`", figure(oneMarket.closeEpoch), ""],
    ],
  );
};

/** What each page says of gas, by its path. */
export function gasBlocks(): Readonly<Record<string, string>> {
  const gas = JSON.parse(readFileSync(SNAPSHOT, "utf8")) as Gas;
  return {
    "docs/hooks.md": hooks(gas),
    "docs/deleverager.md": deleverager(gas),
    "docs/governance.md": governance(gas),
    "docs/liquidity.md": liquidity(gas),
    "contracts/README.md": contracts(gas),
  };
}
