import { ZeroAddress, parseEther, toQuantity } from "ethers";
import type { BrowserProvider, Provider } from "ethers";
import { MULTICALL } from "../../../committee/chain/multicall.ts";
import { readArtifact } from "../../planning/artifacts.ts";
import { DeployError } from "../../planning/errors.ts";
import { Plan } from "../../planning/plan.ts";
import type { Step } from "../../planning/plan.ts";

// Hardhat and Anvil let anybody set balances, code and the time. `geth --dev` does not.

const isTaken = (request: Promise<unknown>): Promise<boolean> =>
  request.then(
    () => true,
    () => false,
  );

const GAS_MONEY = parseEther("100");

/** Gives an account money, unless it has enough. */
export async function fund(provider: BrowserProvider, to: string): Promise<void> {
  if ((await provider.getBalance(to)) >= GAS_MONEY) return;
  if (await isTaken(provider.send("hardhat_setBalance", [to, toQuantity(GAS_MONEY)]))) return;
  const [from] = (await provider.send("eth_accounts", [])) as readonly string[];
  await provider.send("eth_sendTransaction", [{ from, to, value: toQuantity(GAS_MONEY) }]);
  while ((await provider.getBalance(to)) < GAS_MONEY)
    await new Promise((resolve) => setTimeout(resolve, 100));
}

function planOwnMulticall(provider: Provider) {
  const plan = new Plan(provider, "Multicall3");
  return { address: plan.create("Multicall3").target as string, steps: plan.steps };
}

const hasCode = async (provider: Provider, address: string): Promise<boolean> =>
  (await provider.getCode(address)) !== "0x";

/** Nodes read many views in one call of Multicall3. Resolves with the steps that create it, if it cannot just be set. */
export async function provideMulticall(provider: BrowserProvider): Promise<readonly Step[]> {
  const isSet = await isTaken(
    provider.send("hardhat_setCode", [MULTICALL, readArtifact("Multicall3").deployedBytecode]),
  );
  return isSet || (await hasCode(provider, MULTICALL)) ? [] : planOwnMulticall(provider).steps;
}

/** Where those steps have created it; undefined if the chain has it at the usual address, or not at all. */
export async function findOwnMulticall(provider: Provider): Promise<string | undefined> {
  if (await hasCode(provider, MULTICALL)) return undefined;
  const { address } = planOwnMulticall(provider);
  return (await hasCode(provider, address)) ? address : undefined;
}

const NOTHING = { index: "0x0", validatorIndex: "0x0", address: ZeroAddress, amount: "0x0" };
const BLOCKS_AT_ONCE = 20;

/** Mines until the chain's time is at least this, in unix seconds. geth makes each block a second later than the last. */
export async function mineUntil(provider: BrowserProvider, time: number): Promise<void> {
  if (await isTaken(provider.send("evm_setNextBlockTimestamp", [time]))) {
    await provider.send("evm_mine", []);
    return;
  }
  const secondsLeft = async () => time - ((await provider.getBlock("latest"))?.timestamp ?? 0);
  for (let left = await secondsLeft(); left > 0; left = await secondsLeft()) {
    for (let asked = 0; asked < Math.min(left, BLOCKS_AT_ONCE); asked++) {
      if (!(await isTaken(provider.send("dev_addWithdrawal", [NOTHING]))))
        throw new DeployError(
          "This chain's time cannot be moved: start geth with --http.api eth,web3,net,dev.",
        );
    }
  }
}
