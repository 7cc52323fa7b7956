// Plays drawings on a thread of its own.
import { workerData } from "node:worker_threads";
import { answerJobs } from "../../scripts/evaluation/threads.ts";
import { playDraw } from "./replay.ts";
import type { Play } from "./replay.ts";

answerJobs((draw: number) => playDraw(workerData as Play, draw));
