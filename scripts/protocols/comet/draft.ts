// A market of Compound v3, for a draft.
import { dataSlice, getAddress, id as hashOfText, toBeHex } from "ethers";
import type { PinnedReader } from "../../../committee/chain/chain-reader.ts";
import { readStretchesBack } from "../../../committee/chain/logs.ts";
import { readView, readViews } from "../../../committee/chain/views.ts";
import { Abi } from "../../../committee/lib/calls.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { cometAbi } from "../../../committee/pool/comet/abi.ts";
import { addressAt, answerAt } from "../../../committee/pool/gauge.ts";
import { inBps } from "../../../committee/pool/probes.ts";
import { COMPOUND_CONFIGURATORS } from "../../../committee/proposals/decode/functions.ts";
import type { Chain } from "../../command-line/chain.ts";
import { AssessError } from "../../live-pool/errors.ts";
import type { ReadMarket, Reserve } from "../draft.ts";
import { listPlainReserves, readHeld } from "../draft.ts";

const ABI = new Abi([
  "function factory(address comet) view returns (address)",
  "function governor() view returns (address)",
  "function isBorrowersWithdrawPaused() view returns (bool)",
  "function marketAdminPermissionChecker() view returns (address)",
  "function pauseGuardian() view returns (address)",
]);

/** ERC-1967. */
const ADMIN_SLOT = toBeHex(BigInt(hashOfText("eip1967.proxy.admin")) - 1n, 32);

export const readCometMarket: ReadMarket = async (pool, found, at, chain, named) => {
  const configurator = await findConfigurator(pool, at, chain);
  const adminWord = await chain.rpc.send("eth_getStorageAt", [pool, ADMIN_SLOT, "latest"], chain.signal);
  const [admin, pauseGuardian] = await readViews(
    [ABI.at(configurator).governor(), ABI.at(pool).pauseGuardian()],
    at,
  );
  const hasMarketAdmin = (await addressAt(ABI.at(configurator).marketAdminPermissionChecker(), at)) !== null;

  const readCollateral = async (reserve: Reserve): Promise<Reserve> => {
    const terms = await readView(cometAbi.at(pool).getAssetInfoByAddress(reserve.token), at);

    return {
      ...reserve,
      ltvBps: Number(inBps(terms.borrowFactor)),
      thresholdBps: Number(inBps(terms.liquidateFactor)),
      supplied: await readHeld(reserve, pool, at),
      ...(!hasMarketAdmin && { whyUnsteered: "The Configurator knows no market admin" }),
    };
  };

  const comet = {
    market: getAddress(pool),
    configurator: getAddress(configurator),
    proxyAdmin: getAddress(dataSlice(adminWord as string, 12)),
    pauseGuardian: getAddress(pauseGuardian),
  };
  const plain = await listPlainReserves(found, at, named);

  return {
    admin,
    reserves: await Promise.all(
      plain.map(async (one) => (one.token === found.lent ? one : readCollateral(one))),
    ),
    describe: () => ({ comet }),
    ...(found.lent && { lent: found.lent }),
    canStopBorrowing: (await answerAt(ABI.at(pool).isBorrowersWithdrawPaused(), at)) !== null,
    whyUnbounded: null,
    // Every change rebuilds the market, and the lower bands make three in four of them.
    mostBands: 2,
    canHold: true,
    ceiling: "pause",
  };
};

/** Of the search for a market's last upgrade. */
const MOST_REQUESTS = 500;

/** A market does not name its Configurator. That is one of Compound's, or whoever has logged a deployment for the market. */
async function findConfigurator(pool: Hex, at: PinnedReader, { rpc, signal }: Chain): Promise<Hex> {
  const chooseFrom = async (candidates: readonly Hex[]): Promise<Hex | undefined> => {
    const factories = await Promise.all(candidates.map((one) => addressAt(ABI.at(one).factory(pool), at)));
    return candidates.find((_, place) => factories[place] !== null);
  };

  const known = await chooseFrom([...COMPOUND_CONFIGURATORS]);
  if (known !== undefined) return known;

  const upgrades = { address: pool, topics: [hashOfText("Upgraded(address)")] };
  let requests = 0;
  for await (const { logs } of readStretchesBack(
    rpc,
    upgrades,
    0n,
    (await rpc.head(signal)).number,
    signal,
  )) {
    for (const { transactionHash } of logs.toReversed()) {
      const receipt = (await rpc.send("eth_getTransactionReceipt", [transactionHash], signal)) as {
        readonly logs: readonly { readonly address: Hex }[];
      } | null;

      const logged = await chooseFrom(receipt?.logs.map(({ address }) => address) ?? []);
      if (logged !== undefined) return logged;
    }

    if (++requests < MOST_REQUESTS) continue;
    throw new AssessError(
      `The market ${pool} has no Configurator that Breakwater knows, and ${MOST_REQUESTS} requests for its newest events showed none: name an endpoint that gives more blocks at a time, or write its file as deployments/README.md says.`,
    );
  }

  throw new AssessError(
    `No Configurator of the market ${pool} was found: write its file as deployments/README.md says.`,
  );
}
