import { toRunner } from "./command-line/run.ts";
import { reviewCommand } from "./proposals/commands.ts";

export const run = toRunner(reviewCommand, async ({ file }) => {
  // A faulty file is refused before the rest of the command is loaded.
  const newProposal =
    file === undefined
      ? undefined
      : (await import("../committee/proposing/file/proposal-file.ts")).readProposalFile(file);
  const { main } = await import("./proposals/review-main.ts");

  return { main: (options) => main(options, newProposal) };
});
