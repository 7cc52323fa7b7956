// An estimate runs a transaction several times before it is sent. So in Mocha's processes, each transaction gets the most gas
// that one may have. Programs that a test starts still estimate, and so does a test on `anEstimatingChain`.
let isFixed = false;

/** For this process. Call it before Hardhat reads its configuration. */
export function useFixedGas(): void {
  isFixed = true;
}

export const chooseGas = (): number | "auto" => (isFixed ? 2 ** 24 : "auto");
