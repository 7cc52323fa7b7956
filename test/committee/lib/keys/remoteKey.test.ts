import { expect } from "chai";
import { Transaction, Wallet } from "ethers";
import type { TypedDataDomain, TypedDataField } from "ethers";
import { ChainError } from "../../../../committee/chain/errors.ts";
import { redactConfig } from "../../../../committee/config.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { openKey } from "../../../../committee/chain/open-key.ts";
import { RemoteKey, signTransaction } from "../../../../committee/lib/keys/keys.ts";
import { createObservationSigner } from "../../../../committee/consensus/report/signer.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { anObservation, DOMAIN } from "../../../fixtures/committee/anObservation.ts";
import { memberKey } from "../../../fixtures/deployOracle.ts";

const [OWN, OTHER] = [new Wallet(memberKey(0).privateKey), new Wallet(memberKey(1).privateKey)];
const ADDRESS = lowerHex(OWN.address);
const { signal } = new AbortController();

interface Payload {
  readonly domain: TypedDataDomain;
  readonly types: Record<string, TypedDataField[]>;
  readonly primaryType: string;
  readonly message: Record<string, unknown>;
}

type Reply = (method: string, params: readonly unknown[]) => Promise<unknown>;

/** Answers as Web3Signer does, which is told its chain when it starts. */
const web3signer =
  (wallet = OWN, chainId = 1): Reply =>
  async (method, [first, second]) => {
    if (method === "eth_accounts") return [wallet.address];
    if (method === "eth_signTransaction") {
      const { gas, nonce, ...rest } = first as Record<string, string>;
      return wallet.signTransaction({ ...rest, from: null, gasLimit: gas!, nonce: Number(nonce), chainId });
    }
    expect([method, first]).to.deep.equal(["eth_signTypedData", ADDRESS]);
    const { domain, types, primaryType, message } = JSON.parse(second as string) as Payload;
    return wallet.signTypedData(domain, { [primaryType]: types[primaryType]! }, message);
  };

const keyAt = (send: Reply) => new RemoteKey(ADDRESS, { url: "http://127.0.0.1:9000", send });
const signerOf = (send: Reply, store = openSqliteStore(":memory:")) =>
  createObservationSigner(keyAt(send), DOMAIN, store);
const aTransaction = () =>
  Transaction.from({
    type: 2,
    chainId: 1,
    nonce: 3,
    to: OTHER.address,
    data: "0x12",
    gasLimit: 50_000,
    maxFeePerGas: 9,
    maxPriorityFeePerGas: 0,
  });

describe("A key in a remote signer", () => {
  it("signs an observation and a transaction as the same key does in the process", async () => {
    const local = createObservationSigner(OWN.signingKey, DOMAIN, openSqliteStore(":memory:"));
    expect(await signerOf(web3signer()).sign(0, anObservation(0))).to.deep.equal(
      local.sign(0, anObservation(0)),
    );
    const signatures = [keyAt(web3signer()), OWN.signingKey].map(
      async (key) => (await signTransaction(key, aTransaction(), signal)).serialized,
    );
    expect(await signatures[0]).to.equal(await signatures[1]);
  });

  it("has recorded what it asked for when the answer is lost, and never asks for another observation of that round", async () => {
    const store = openSqliteStore(":memory:");
    let asked = 0;
    const lost = signerOf(() => {
      asked += 1;
      return Promise.reject(new ChainError("RPC_TIMEOUT", "No answer."));
    }, store);
    expect(await lost.sign(0, anObservation(0)).catch(String)).to.match(/does not sign for 0x.*No answer/);
    expect(() => lost.sign(0, anObservation(0, { observedAt: 1n }))).to.throw(/was signed before/);
    expect(asked).to.equal(1);
    expect((await signerOf(web3signer(), store).sign(0, anObservation(0))).member).to.equal(0);
  });

  it("uses no signature of another key, for another chain, or that is none", async () => {
    const wrong = /not this account's signature of what was asked/;
    for (const send of [
      web3signer(OTHER),
      ...[null, "0x", {}].map((answer) => () => Promise.resolve(answer)),
    ]) {
      expect(await signerOf(send).sign(0, anObservation(0)).catch(String)).to.match(wrong);
      expect(await signTransaction(keyAt(send), aTransaction(), signal).catch(String)).to.match(wrong);
    }
    const elsewhere = keyAt(web3signer(OWN, 10));
    expect(await signTransaction(elsewhere, aTransaction(), signal).catch(String)).to.match(wrong);
    await elsewhere.assertHeld();
    expect(elsewhere.failure).to.match(wrong);
  });

  it("says that the signer lacks the account", async () => {
    expect(await keyAt(web3signer(OTHER)).assertHeld().catch(String)).to.match(/does not list this account/);
  });

  it("is named in node.json with its signer, whose password /status does not show", async () => {
    const report = `signer://${OWN.address}`;
    expect(() => aConfig({ keys: { report } })).to.throw(/give the URL of the signer in "keys.signer"/);
    expect(() => aConfig({ keys: { report: "signer://0x12" } })).to.throw(/signer:\/\/ADDRESS/);
    const config = aConfig({ keys: { report, signer: "http://127.0.0.1:9000" } });
    expect(await openKey("report key", config.keys.report, config))
      .to.be.instanceOf(RemoteKey)
      .and.include({ address: ADDRESS });
    const guarded = aConfig({ keys: { report, signer: "https://me:hunter22@signer.example.org" } });
    expect(JSON.stringify(redactConfig(guarded)))
      .to.contain("example.org")
      .and.not.contain("hunter22");
  });
});
