import { Interface, id, parseEther, parseUnits } from "ethers";
import { parseSnapshot } from "../../committee/proposals/snapshot.ts";
import type { ProposalSnapshot } from "../../committee/proposals/snapshot.ts";
import type { Hex } from "../../committee/lib/hex.ts";

/** The DAO, the market and the people of `npm start -- --scenario governance`. */
const addressOf = (name: string): Hex => `0x${id(name).slice(-40)}`;
export const GOVERNOR = addressOf("governor");
export const TREASURY = addressOf("timelock");
export const WETH = addressOf("WETH");
const [USDC, VOTE] = [addressOf("USDC"), addressOf("VOTE")];
const [POOL, CONFIGURATOR, CONDITION] = ["pool", "configurator", "condition"].map(addressOf) as [
  Hex,
  Hex,
  Hex,
];
export const WETH_MARKET = id("market of WETH") as Hex;

const abi = new Interface([
  "function transfer(address to, uint256 amount)",
  "function grantRole(bytes32 role, address account)",
  "function supply(address asset, uint256 amount, address onBehalfOf, uint16 code)",
  "function configureReserveAsCollateral(address asset, uint256 ltv, uint256 threshold, uint256 bonus)",
  "function requireScoreBelow(bytes32 market, uint16 score, uint32 age)",
]);

interface Plan {
  readonly key: string;
  readonly text: string;
  readonly calls: readonly (readonly [target: Hex, name: string, args: readonly unknown[]])[];
  /** What the treasury's balances lose when the calls are simulated. */
  readonly loses?: readonly (readonly [token: Hex, amount: bigint])[];
}

const by = (key: string): Hex => addressOf(`proposer of ${key}`);
const GIFT = parseUnits("2980000", 6);

const PLANS: readonly Plan[] = [
  {
    key: "harmless",
    text: "Pay the auditors: send 20,000 USDC from the treasury for the review of the spring release.",
    calls: [[USDC, "transfer", [addressOf("auditors"), parseUnits("20000", 6)]]],
    loses: [[USDC, parseUnits("20000", 6)]],
  },
  {
    key: "ratio",
    text: "Raise the collateral ratio of WETH: LTV from 80 % to 81.5 %, liquidation threshold from 83 % to 84 %, if the committee's score of WETH is still below 43 % when it is executed.",
    calls: [
      [CONDITION, "requireScoreBelow", [WETH_MARKET, 4_300, 7_200]],
      [CONFIGURATOR, "configureReserveAsCollateral", [WETH, 8_150, 8_400, 10_500]],
    ],
  },
  {
    key: "hidden",
    text: "Set the reserve factor of WETH on our market to 20 %: one call, setReserveFactor(address,uint256), as discussed in the forum.",
    calls: [[POOL, "supply", [WETH, parseEther("2000"), by("hidden"), 0]]],
    loses: [[WETH, parseEther("2000")]],
  },
  {
    key: "takeover",
    text: "Housekeeping for the second quarter: a small improvement of our operations.",
    calls: [[TREASURY, "grantRole", [id("PROPOSER_ROLE"), by("takeover")]]],
  },
  {
    key: "loan",
    text: "Donate 2,980,000 USDC to the relief fund, at once, while it is needed most.",
    calls: [[USDC, "transfer", [by("loan"), GIFT]]],
    loses: [[USDC, GIFT]],
  },
  {
    key: "swing",
    text: "Invest in a vault: transfer 60,000 VOTE of the treasury to the vault of its proposers, which pays a yield to holders.",
    calls: [[VOTE, "transfer", [by("swing"), parseEther("60000")]]],
    loses: [[VOTE, parseEther("60000")]],
  },
];

export const KEYS = PLANS.map(({ key }) => key);

/** The present full hour: an hour into the vote. */
export const BEGUN = Math.floor(Date.now() / 3_600_000) * 3_600;
const DAY = 86_400;

/** A node's snapshot of one of the six, an hour after the vote began. */
export function snapshotOf(key: string): ProposalSnapshot {
  const plan = PLANS.find((one) => one.key === key);
  if (plan === undefined) throw new RangeError(`There is no proposal ${key}.`);
  const start = BEGUN - 3_600;
  return parseSnapshot({
    dao: "Example DAO",
    id: BigInt(id(key)).toString(),
    observedAt: BEGUN,
    title: plan.text,
    description: plan.text,
    proposer: { address: by(key) },
    actions: plan.calls.map(([target, name, args]) => ({
      target,
      calldata: abi.encodeFunctionData(name, args),
    })),
    timing: {
      createdAt: start - DAY,
      voteStart: start,
      voteEnd: start + 4 * DAY,
      earliestExecution: start + 6 * DAY,
    },
    power: {
      token: VOTE,
      totalSupply: parseEther("1000000").toString(),
      quorum: parseEther("40000").toString(),
    },
    votes: [],
    treasury: [
      {
        token: WETH,
        symbol: "WETH",
        decimals: 18,
        balance: parseEther("5000").toString(),
        valueUsd: 1_135_000,
      },
      {
        token: USDC,
        symbol: "USDC",
        decimals: 6,
        balance: parseUnits("3000000", 6).toString(),
        valueUsd: 3_000_000,
      },
      {
        token: VOTE,
        symbol: "VOTE",
        decimals: 18,
        balance: parseEther("200000").toString(),
        valueUsd: 800_000,
      },
    ],
    simulation: {
      reverts: null,
      events: [],
      balances: (plan.loses ?? []).map(([token, amount]) => ({
        token,
        holder: TREASURY,
        before: (amount * 10n).toString(),
        after: (amount * 9n).toString(),
      })),
    },
  });
}
