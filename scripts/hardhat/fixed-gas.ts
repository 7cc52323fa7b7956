// An estimate runs a transaction several times before it is sent. So in Mocha's processes, each transaction gets the most gas
// that one may have. Tests whose subject is the estimate use `anEstimatingChain`.
const VARIABLE = "BREAKWATER_FIXED_GAS";

/** For the processes that are started from now on. */
export function useFixedGas(): void {
  process.env[VARIABLE] = "true";
}

export const chooseGas = (): number | "auto" => (process.env[VARIABLE] === "true" ? 2 ** 24 : "auto");
