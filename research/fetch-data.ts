import { runCommand } from "../scripts/command-line/run.ts";
import { fetchDataCommand } from "./fetch-data/arguments.ts";

await runCommand(fetchDataCommand(Date.now() / 1000), () => import("./fetch-data/main.ts"));
