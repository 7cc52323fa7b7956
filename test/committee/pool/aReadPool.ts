import { dataSlice, id, parseEther } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { createPoolReaders } from "../../../committee/pool/pools.ts";
import type { ProtocolName } from "../../../committee/pool/protocols.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER, aBorrowerStore } from "./aLendingPool.ts";

/** Nodes that read a pool which is already on the chain. */
export async function aReadPool(
  { ethers, provider }: NetworkConnection,
  pool: string,
  protocol: ProtocolName,
) {
  const rpc = hardhatRpc(provider);
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  const config = aConfig({ chain: { multicall }, pools: [{ pool, protocol, assets: {} }] });

  /** Each call of the result reads the pool's book at the newest block. */
  function startNode() {
    const [reader] = createPoolReaders({ config, rpc, store: aBorrowerStore(), log: silentLogger });

    return async () => {
      const { book, problem } = await reader!.read(await rpc.head(NEVER), NEVER);
      if (book === null) throw new Error(problem);

      return book;
    };
  }

  const pin = async () => ({
    reader: rpc,
    multicall,
    blockHash: (await rpc.head(NEVER)).hash,
    signal: NEVER,
  });

  return { startNode, pin };
}

export async function aBorrower({ ethers, networkHelpers }: NetworkConnection, number: number) {
  const address = dataSlice(id(`borrower ${number}`), 12);
  await networkHelpers.setBalance(address, parseEther("10"));

  return ethers.getImpersonatedSigner(address);
}

/** A share from 0 to 1 that is the same in every run. */
export const draw = (name: string): number => Number(dataSlice(id(name), 0, 4)) / 2 ** 32;
