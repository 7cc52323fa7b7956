// An owner who has only docs/runbook.md. Each call is quoted from its protocol's section, and takes its values from where that says.
import { readFileSync } from "node:fs";
import { expect } from "chai";
import { AbiCoder, Contract, Interface } from "ethers";
import type { BaseContract, Log, Result } from "ethers";
import { sendChecked } from "../fixtures/adapters/deployCompoundV2.ts";
import { VAULT_TIMELOCK } from "../fixtures/adapters/deployMetaMorpho.ts";
import { RUNG } from "../fixtures/deployHooks.ts";
import { enact } from "./owner.ts";
import type { GuardedPool, RowName, WorldOf } from "./suite.ts";

/** Lifts a rung of the first collateral. `logs` are those of the guardian's transaction. */
type Lifting = (guarded: GuardedPool, rung: bigint, logs: readonly Log[]) => Promise<void>;

const RUNBOOK = readFileSync("docs/runbook.md", "utf8");

function openSection(title: string, { pool }: GuardedPool) {
  const text = RUNBOOK.split(`\n### ${title}\n`)[1]!.split("\n#")[0]!;

  function quote(words: string): string {
    expect(text, `the runbook's section ${title}`).to.include(words);
    return words;
  }

  /** Sends the function that the section names in these words. */
  async function call(
    contract: Pick<BaseContract, "target" | "interface">,
    words: string,
    ...args: unknown[]
  ) {
    const [name] = quote(`\`${words}\``).slice(1, -1).split("(");
    const data = contract.interface.encodeFunctionData(contract.interface.getFunction(name!, args)!, args);

    await pool.owner.sendTransaction({ to: contract.target, data });
  }

  return { text, quote, call };
}

function readEvents(logs: readonly Log[], event: string): Result[] {
  const abi = new Interface([`event ${event}`]);

  return logs.flatMap((log) => {
    const parsed = abi.parseLog(log);
    return parsed === null ? [] : [parsed.args];
  });
}

const liftOnAave: Lifting = async (guarded, rung) => {
  const { text, quote, call } = openSection("Aave", guarded);
  const [{ asset }] = guarded.pool.collaterals;
  const lines = /```text\n(.*?)\n```/s.exec(text)![1]!.split("\n");
  const switchOn = (symbol: string): string => lines[2]!.replace("WETH", symbol);

  if (rung === RUNG.pause)
    await call(guarded.pool.governed[0]!, "setReservePause(asset, false)", asset, false);

  const ofAsset =
    rung >= RUNG.freeze
      ? lines
      : [...(rung === RUNG.ltvZero ? [quote("restore WETH's LTV")] : []), lines[2]!];
  const ofLent = rung < RUNG.freeze && quote("each one in the parameter `lent`") ? [switchOn("USDC")] : [];

  await enact(guarded, [...ofAsset.map((line) => line.replace("WETH", "WBTC")), ...ofLent]);
};

const liftOnComet: Lifting = async (guarded, _, logs) => {
  const { quote, call } = openSection("Compound v3", guarded);
  const market = guarded.pool.governed[0]!;
  const read = (view: string): Promise<boolean> =>
    (market as Contract)
      .getFunction(view)()
      .catch(() => false) as Promise<boolean>;

  quote("If withdrawals or absorbing are paused");
  if ((await read("isWithdrawPaused")) || (await read("isAbsorbPaused")))
    await call(market, "pause", false, false, false, false, false);

  for (const [index] of readEvents(logs, "CollateralDeactivated(uint24 index)"))
    await call(market, "activateCollateral(index)", index);

  if (await read("isBorrowersWithdrawPaused")) {
    await call(market, "pauseBorrowersWithdraw(false)", false);
    await call(market, "pauseBorrowersTransfer(false)", false);
  }
};

const liftOnCompoundV2: Lifting = async (guarded, rung, logs) => {
  const { call } = openSection("Compound v2", guarded);
  const comptroller = guarded.pool.governed[0]!;
  const paused = readEvents(logs, "ActionPaused(address market, string action, bool isPaused)");

  if (rung === RUNG.pause) {
    await call(comptroller, "_setSeizePaused(false)", false);
    await call(comptroller, "_setTransferPaused(false)", false);
  }

  for (const [market, action] of paused)
    await call(comptroller, `_set${action}Paused(market, false)`, market, false);
};

const liftOnVenus: Lifting = async (guarded, _, logs) => {
  const { quote, call } = openSection("Venus", guarded);
  const { pool, read } = guarded.pool.world as WorldOf<"venusCore">;
  const isCore = pool.kind === "core";
  const indexed = isCore ? "indexed" : "";
  const paused = readEvents(
    logs,
    `ActionPausedMarket(address ${indexed} market, uint8 ${indexed} action, bool)`,
  );
  const setActions = isCore ? "_setActionsPaused" : "setActionsPaused(markets, actions, false)";

  // Only the actions that the section numbers, in its order.
  for (const words of ["1 (withdraw)", "4 (seize)", "6 (transfer)", "8 (leave", "0 (supply)", "2 (borrow)"]) {
    const action = BigInt(quote(words)[0]!);
    const markets = paused.filter(([, one]) => one === action).map(([market]) => market as string);

    if (markets.length > 0) await call(pool.comptroller, setActions, markets, [action], false);
  }

  const fields = isCore ? "uint96 indexed eMode, address indexed market" : "address market";
  for (const event of readEvents(logs, `NewCollateralFactor(${fields}, uint256 old, uint256)`)) {
    const key: unknown[] = isCore ? [event["eMode"], event["market"]] : [event["market"]];
    const present = await read<Result>(isCore ? "poolMarkets" : "markets", ...key);
    const threshold = present["liquidationThresholdMantissa"] as bigint;

    await sendChecked(
      pool.comptroller,
      pool.admin,
      `${quote("setCollateralFactor")}(${isCore ? "uint96," : ""}address,uint256,uint256)`,
      ...key,
      event["old"],
      threshold,
    );
  }

  for (const [old] of readEvents(logs, "NewVAIMintCap(uint256 old, uint256)"))
    await call(pool.vaiController!, "setMintCap", old);
};

const liftOnMetaMorpho: Lifting = async (guarded) => {
  const { call } = openSection("MetaMorpho", guarded);
  const { vault, steth, link } = guarded.pool.world as WorldOf<"metaMorpho">;
  const { MARKET: markets, CAP: caps } = guarded.pool.collaterals[0].blanks;

  for (const market of markets!) await call(vault, "submitCap", market, caps![0]);
  await guarded.connection.networkHelpers.time.increase(VAULT_TIMELOCK);

  for (const market of markets!) await call(vault, "acceptCap", market);
  await call(vault, "setSupplyQueue", [steth.id, link.id]);
};

const liftOnVaultV2: Lifting = async (guarded) => {
  const { quote, call } = openSection("Morpho Vaults V2", guarded);
  const { vault, dao, toV1 } = guarded.pool.world as WorldOf<"vaultV2">;
  const [{ asset, blanks }] = guarded.pool.collaterals;
  const encodeId = (words: string, address: string): string =>
    AbiCoder.defaultAbiCoder().encode(["string", "address"], [quote(words).split('"')[1], address]);
  const raises = [
    [encodeId('abi.encode("collateralToken", asset)', asset), blanks["CAP"]![0] as bigint],
    [encodeId('abi.encode("this", adapter)', toV1), blanks["ROUTE_CAP"]![0] as bigint],
  ] as const;

  for (const raise of raises)
    await vault.connect(dao).submit(vault.interface.encodeFunctionData("increaseAbsoluteCap", [...raise]));
  await guarded.connection.networkHelpers.time.increase(VAULT_TIMELOCK);

  for (const raise of raises) await call(vault, "increaseAbsoluteCap", ...raise);
};

/** The runbook leaves one's own lender to its own calls, which the alert names. */
export const LIFTINGS: Readonly<Record<Exclude<RowName, "basic">, Lifting>> = {
  aave: liftOnAave,
  compoundV2: liftOnCompoundV2,
  comet: liftOnComet,
  cometNext: liftOnComet,
  venusCore: liftOnVenus,
  venusIsolated: liftOnVenus,
  metaMorpho: liftOnMetaMorpho,
  vaultV2: liftOnVaultV2,
};
