import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { canWrite, inRoot, ROOT, say, SetupError } from "./common.mjs";

const LOCK = inRoot(".breakwater", "setup.lock");
const ASK_AGAIN_MS = 500;
/** Two commands may clear away the same dead lock: the one whose number stands after this time has it. */
const SETTLE_MS = 50;

/** A lock with this process's own number is a dead one's: a container that restarts gives out the same numbers. */
function isAlive(pid) {
  if (pid === process.pid) return false;
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === "EPERM";
  }
}

function holders() {
  try {
    return readFileSync(LOCK, "utf8").split("\n").filter(Boolean).map(Number);
  } catch {
    return [];
  }
}

async function take() {
  try {
    writeFileSync(LOCK, `${process.pid}\n`, { flag: "wx" });
  } catch (error) {
    if (error.code !== "EEXIST") throw error;
    return false;
  }
  await sleep(SETTLE_MS);
  return holders()[0] === process.pid;
}

/**
 * Runs a step of the set-up while no other command of this folder runs one. Throws SetupError.
 * @param {(hold: (pid: number) => void) => Promise<void>} step `hold` names a process that must end too before another begins.
 */
export async function alone(step) {
  if (!canWrite(ROOT)) {
    throw new SetupError(
      `The folder ${ROOT} cannot be written, and something is still to be installed there.`,
    );
  }
  mkdirSync(inRoot(".breakwater"), { recursive: true });
  let told = false;
  while (!(await take())) {
    const others = holders().filter(isAlive);
    if (others.length === 0) {
      // A dead command's lock, or one that is being written just now.
      await sleep(SETTLE_MS);
      if (!holders().some(isAlive)) rmSync(LOCK, { force: true });
      continue;
    }
    if (!told) say(`Another command (process ${others[0]}) installs what this one needs: waiting for it.`);
    told = true;
    await sleep(ASK_AGAIN_MS);
  }
  try {
    await step((pid) => writeFileSync(LOCK, `${pid}\n`, { flag: "a" }));
  } finally {
    rmSync(LOCK, { force: true });
  }
}
