import { defineCommand, UsageError } from "../../committee/lib/command-line/command.ts";
import { DAY, FOLDER, whole } from "../../committee/lib/command-line/values.ts";

export const backtestCommand = defineCommand({
  call: "npm run backtest --",
  about: `Plays every crisis of a data folder on a lending market, its ratios steered by the committee and by each baseline, and
prints what the market lost and how much borrowing was withheld for it. Then it counts the new loans that the
examples' bands lose within a day, beside a fixed LTV and an EWMA.`,
  options: {
    data: { value: FOLDER, required: true, about: "must hold the hourly prices" },
    later: {
      value: FOLDER,
      about: "hourly prices from 2024-07 on, for the new loans and --protected (default those of --data)",
    },
    from: {
      value: DAY,
      default: "1970-01-01",
      about: "crises and new loans that begin on this day or later, UTC",
    },
    to: { value: DAY, default: "9999-12-31", about: "those that begin before this day" },
    draws: { value: whole(1, 64), default: "8", about: "how often to draw each crisis's borrowers" },
    loans: { about: "the new loans alone, without the crises" },
    protected: {
      about: "the demo's borrowers with and without the deleverager and the guardian's rungs instead",
    },
    replays: { about: "five crises under four ways to steer the LTV instead" },
    events: { about: "the committee on falls of other depths instead of other forecasters" },
    pool: { about: "how well the pool's score and three plain rules foretold its losses instead" },
    waits: { about: "the committee with longer waits before a loosening instead of other forecasters" },
    debt: { about: "how fast Aave's real debt turned over, and how it grew before each crisis, instead" },
    outcome: {
      value: FOLDER,
      about: "what assess says of the real Morpho book in this folder, beside its real liquidations, instead",
    },
    json: { about: "one JSON object on standard output, progress on standard error" },
    markdown: {
      about:
        "also write reports/backtest.md, with --replays reports/replays.md, with --pool reports/pool-score.md, with --loans reports/loans.md, with --protected reports/protected.md; git ignores them",
    },
  },
  example: "--data data --from 2022-05-01 --to 2022-05-20 --draws 1",
  read: (options) => {
    if (options.to <= options.from) throw new UsageError("--to is not after --from");
    const others = [options.pool, options.replays, options.events, options.waits, options.debt].filter(
      Boolean,
    );
    if (others.length > 1)
      throw new UsageError(
        "--pool, --replays, --events, --waits and --debt are different studies: choose one",
      );
    if (options.protected && (others.length > 0 || options.loans))
      throw new UsageError("--protected is a study of its own: name no other beside it");
    const besides = [...others, options.loans, options.protected, options.markdown, options.later];
    if (options.outcome !== undefined && besides.some(Boolean))
      throw new UsageError("--outcome is a study of its own: name only --data and --json beside it");
    if (others.length > 0 && (options.loans || options.later !== undefined))
      throw new UsageError("--loans and --later are about new loans, which the other studies do not count");
    return options;
  },
});

export type BacktestOptions = ReturnType<typeof backtestCommand.read>;
