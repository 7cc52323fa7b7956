import { toJson } from "../../../committee/lib/json.ts";
import { useFixedGas } from "./fixed-gas.ts";

useFixedGas();

/** Mocha's processes report as JSON, which has no BigInt: one in a failure would hide the results of the whole file. */
const send = process.send?.bind(process);
if (send !== undefined) process.send = (message: unknown) => send(JSON.parse(toJson(message)));

/** Mocha would let a rejection pass that nobody handles, and forgets its listeners after each file. */
export const mochaHooks = {
  beforeAll(): void {
    process.on("unhandledRejection", (reason) => {
      throw reason;
    });
  },
};
