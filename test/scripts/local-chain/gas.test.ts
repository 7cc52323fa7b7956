import { expect } from "chai";
import { Wallet, ZeroAddress, id, parseEther, parseUnits } from "ethers";
import { network } from "hardhat";
import { readFees } from "../../../committee/chain/fees.ts";
import { messageOf } from "../../../committee/lib/errors.ts";
import { applyFeeCap, holdGasPrice } from "../../../scripts/local-chain/gas.ts";
import { askChain } from "../../../scripts/local-chain/rpc.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";

const GWEI = parseUnits("1", "gwei");

async function setUp() {
  const { provider, ethers, networkHelpers } = await network.create();
  const setGasPrice = holdGasPrice(provider);

  /** Each name is an account of its own. Resolves with the price of gas that it paid. */
  const send = async (name: string, gasLimit: bigint, fees: object): Promise<bigint | undefined> => {
    const wallet = new Wallet(id(name));
    await networkHelpers.setBalance(wallet.address, parseEther("10"));

    const signed = await wallet.signTransaction({ chainId: 31_337, to: ZeroAddress, gasLimit, ...fees });
    const hash = await askChain(applyFeeCap(provider), "eth_sendRawTransaction", [signed]);
    return (await ethers.provider.getTransactionReceipt(String(hash)))?.gasPrice;
  };

  const read = () => readFees(31_337, hardhatRpc(provider), new AbortController().signal);
  return { setGasPrice, send, read, mine: () => networkHelpers.mine() };
}

describe("The price of gas on the demo's chain", function () {
  this.timeout(60_000);

  it("shows as a base fee and a tip of 1 gwei, and stays through empty blocks and concurrent transactions", async () => {
    const { setGasPrice, send, read, mine } = await setUp();

    for (const gwei of [200n, 10n]) {
      await setGasPrice(Number(gwei));
      for (let block = 0; block < 3; block++) await mine();
      const fees = await read();
      const paid = await Promise.all(["a", "b", "c"].map((name) => send(`${name}${gwei}`, 21_000n, fees)));

      expect(fees).to.deep.equal({ maxFeePerGas: (2n * gwei - 1n) * GWEI, maxPriorityFeePerGas: GWEI });
      expect(paid).to.deep.equal([gwei * GWEI, gwei * GWEI, gwei * GWEI]);
    }
  });
});

describe("The demo's cap on fees", function () {
  this.timeout(60_000);
  const ceiling = { maxFeePerGas: 1_000n * GWEI, maxPriorityFeePerGas: GWEI };

  it("takes a transaction that could cost exactly 1 ether", async () => {
    const { send } = await setUp();

    expect(await send("a", 1_000_000n, ceiling)).to.be.above(0n);
  });

  it("refuses one that could cost more in geth's words, whatever it would really pay", async () => {
    const { send } = await setUp();
    const words = "tx fee (1.25 ether) exceeds the configured cap (1.00 ether)";

    expect(await send("a", 1_250_000n, ceiling).catch(messageOf)).to.include(words);
    expect(await send("b", 1_250_000n, { type: 0, gasPrice: 1_000n * GWEI }).catch(messageOf)).to.include(
      words,
    );
  });
});
