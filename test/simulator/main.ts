import { defineCommand } from "../../committee/lib/command-line/command.ts";
import { oneOf, whole } from "../../committee/lib/command-line/values.ts";
import { runCommand } from "../../scripts/command-line/run.ts";
import { FAULT_NAMES, FAULTS, plant } from "./planted.ts";

const command = defineCommand({
  call: "npm run simulate --",
  about: `Runs committees of real nodes in one process, on a virtual clock, against members that lie, networks that fail, chains that
reorganise and processes that die. It stops at the first violation of a guarantee, and then ends with exit code 1.`,
  options: {
    rounds: { value: whole(1, Infinity), about: "how many rounds; 1000 unless --seconds is given" },
    seconds: { value: whole(1, Infinity), about: "stop after this much real time" },
    seed: { value: whole(0, 2 ** 31), about: "the same seed plays the same rounds; 1 unless given" },
    replay: {
      value: whole(0, 1_000),
      about:
        "how many reports and orders, taken and refused, go to the real contracts: 10 of each unless given",
    },
    plant: {
      value: oneOf("FAULT", FAULT_NAMES),
      about: `put a fault into the node: ${FAULT_NAMES.join(", ")}`,
    },
    verbose: { about: "every event and every node's log on standard error" },
    json: { about: "one JSON object on standard output" },
  },
  example: "--rounds 500 --seed 7 --json",
  read: ({ rounds, seconds, seed = 1, replay = 10, ...others }) => ({
    ...others,
    seed,
    replay,
    rounds: rounds ?? (seconds === undefined ? 1_000 : Infinity),
    seconds: seconds ?? Infinity,
  }),
});

await runCommand(command, () => ({
  main: async (options) => {
    if (options.plant !== undefined) plant(FAULTS[options.plant]);
    await (await import("./simulate.ts")).main(options);
  },
}));
