// Lives through crises on a thread of its own.
import { workerData } from "node:worker_threads";
import { answerJobs } from "../../../scripts/evaluation/threads.ts";
import type { Play } from "./play.ts";
import { tryAll } from "./trials.ts";

answerJobs((play: Play) => tryAll(play, workerData as number));
