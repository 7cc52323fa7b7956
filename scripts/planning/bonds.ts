import { Interface, parseUnits } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import type { DemoToken, MemberBonds } from "../../types/ethers-contracts/index.ts";
import { ParametersError } from "./parameters.ts";
import type { AddressBySymbol, MarketParameters } from "./parameters.ts";
import { addressOf, callOf, deployerOf, stepOf } from "./plan.ts";
import type { Plan, Step } from "./plan.ts";

interface Market {
  readonly tokens: AddressBySymbol;
}

interface Member {
  readonly signer: string;
  readonly operator: string;
}

/** The bonds' token, and their terms in its smallest units (IMemberBonds.Terms). Undefined without bonds. */
export const bondSpec = ({ tokens }: Market, { bonds, reserves, oracle }: MarketParameters) => {
  if (bonds === undefined) return undefined;

  const token = tokens[bonds.token];
  const reserve = reserves[bonds.token];
  if (token === undefined || reserve === undefined) {
    throw new ParametersError(`bonds.token (${bonds.token}) has no token: name a reserve of the market.`);
  }
  const terms = {
    minimumBond: parseUnits(String(bonds.minimumBond), reserve.decimals),
    maximumMinimum: parseUnits(String(bonds.maximumMinimumBond), reserve.decimals),
    reporterShare: bonds.reporterShareBps,
    exitDelay: bonds.exitDelay,
    longestHorizon: oracle.horizon,
    challengeTime: bonds.challengeTime,
    raiseNotice: bonds.raiseNotice,
  };
  return { token, terms };
};

const ERC20 = new Interface([
  "function approve(address spender, uint256 amount) returns (bool)",
  "function allowance(address owner, address spender) view returns (uint256)",
  "function balanceOf(address account) view returns (uint256)",
]);
const DEPOSIT_GAS = 110_000;

/**
 * Bonds each signer that is not bonded yet, out of the deployer's tokens where it has enough; otherwise its operator has to.
 * The stakes are the operators': the deployer cannot take them out again.
 */
export const bondSteps = async (
  plan: Plan,
  bonds: MemberBonds,
  { token, terms: { minimumBond } }: NonNullable<ReturnType<typeof bondSpec>>,
  members: readonly Member[],
  deployer: string,
): Promise<readonly Step[]> => {
  const spender = addressOf(bonds);
  const erc20 = plan.connect<DemoToken>(token, ERC20);
  const isBonded = async (signer: string): Promise<boolean> =>
    (await plan.provider.getCode(spender)) !== "0x" && bonds.isBonded(signer);
  const missing = async (some: readonly Member[]): Promise<bigint> => {
    const bonded = await Promise.all(some.map(({ signer }) => isBonded(signer)));
    return minimumBond * BigInt(bonded.filter((one) => !one).length);
  };
  const pays = (await erc20.balanceOf(deployer)) >= (await missing(members));

  return [...Map.groupBy(members, ({ operator }) => (pays ? deployer : operator))].flatMap(
    ([payer, paid]) => {
      const approve = stepOf(
        "Let the bonds take the members' minimum",
        payer,
        callOf(erc20, "approve", [spender, minimumBond * BigInt(paid.length)]),
        DEPOSIT_GAS / 4,
        async () => (await erc20.allowance(payer, spender)) >= (await missing(paid)),
      );
      const deposits = paid.map((member) => {
        const { signer, operator } = member;
        const deposit = callOf(bonds, "deposit", [signer, operator, minimumBond]);
        return stepOf(`Bond member ${members.indexOf(member)}`, payer, deposit, DEPOSIT_GAS, () =>
          isBonded(signer),
        );
      });

      return [approve, ...deposits];
    },
  );
};

interface DemoInput {
  readonly aave: Market;
  readonly parameters: MarketParameters;
  readonly members: readonly Member[];
}

/** Mints the deployer what the bonds will take; only where the token is a DemoToken, which anyone may mint. */
export const mintDemoBonds = async (
  connection: NetworkConnection,
  { aave, parameters, members }: DemoInput,
): Promise<void> => {
  const bond = bondSpec(aave, parameters);
  if (bond === undefined) return;

  const { token, terms } = bond;
  const deployer = await deployerOf(connection);
  const demoToken = await connection.ethers.getContractAt("DemoToken", token);
  await (await demoToken.mint(deployer, terms.minimumBond * BigInt(members.length))).wait();
};
