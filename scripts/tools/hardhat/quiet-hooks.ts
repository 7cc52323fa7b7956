// For the summary of `npm test`: what a test prints is held back, and shown only if that test fails.
import type Mocha from "mocha";

const show = process.stderr.write.bind(process.stderr);
let held = "";

function hold(text: string | Uint8Array, ...rest: unknown[]): boolean {
  held += Buffer.from(text).toString();

  const done = rest.at(-1);
  if (typeof done === "function") process.nextTick(done);
  return true;
}

export const mochaHooks = {
  beforeAll(): void {
    process.stdout.write = hold;
    process.stderr.write = hold;
  },

  afterEach(this: Mocha.Context): void {
    if (this.currentTest?.isFailed() === true) show(held);
    held = "";
  },
};
