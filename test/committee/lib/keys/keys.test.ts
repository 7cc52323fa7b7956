import { expect } from "chai";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { computeAddress, encryptKeystoreJson, id } from "ethers";
import {
  KeyError,
  loadSigningKey,
  loadTransportKey,
  publicKeyOf,
} from "../../../../committee/lib/keys/keystore.ts";
import { createTransportKey, encryptSigningKey } from "../../../fixtures/committee/newKeys.ts";

/** A public test key: worthless anywhere else. */
const KEY = id("breakwater test key");

/** The example of https://ethereum.org/developers/docs/data-structures-and-encoding/web3-secret-storage */
const PBKDF2 = {
  cipher: "aes-128-ctr",
  cipherparams: { iv: "6087dab2f9fdbbfaddc31a909735c1e6" },
  ciphertext: "5318b4d5bcd28de64ee5559e671353e16f075ecae9f99c7a79a38af5f869aa46",
  kdf: "pbkdf2",
  kdfparams: {
    c: 262_144,
    dklen: 32,
    prf: "hmac-sha256",
    salt: "ae3cd4e7013836a3df6bd7241b12db061dbe2c6785853cce422d148a624ce0bd",
  },
  mac: "517ead924a9d0dc3124507e3393d175ce3ff7c1e96529c6c555ce9e51205e9b2",
};

/** The part of a keystore that all tools write alike, at the cost of geth's --lightkdf. */
const scryptOf = async (password: string): Promise<{ readonly kdfparams: object }> => {
  const account = { address: computeAddress(KEY), privateKey: KEY };
  const json = await encryptKeystoreJson(account, password, { scrypt: { N: 4096, r: 8, p: 6 } });
  return (JSON.parse(json) as { Crypto: { kdfparams: object } }).Crypto;
};

describe("Keys of a node", () => {
  let folder: string;
  const put = (name: string, text: string) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const refusal = async (action: Promise<unknown>): Promise<KeyError> => {
    try {
      await action;
    } catch (error) {
      expect(error).to.be.instanceOf(KeyError);
      expect((error as Error).message).to.not.include(KEY.slice(2, 20));
      return error as KeyError;
    }
    throw new Error("The key was accepted.");
  };

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-keys-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("opens an encrypted keystore with the password from a file", async () => {
    const password = put("password.txt", "correct horse\n");
    const file = put("report.json", await encryptSigningKey(KEY, "correct horse", 1024));
    const key = await loadSigningKey("report key", `keystore://${file}`, password);
    expect(computeAddress(key)).to.equal(computeAddress(KEY));
  });

  it("reads a private key from a plain file, also without 0x as MetaMask shows it", async () => {
    for (const text of [`${KEY}\n`, KEY.slice(2), `\uFEFF${KEY}\r\n`]) {
      const key = await loadSigningKey("gas key", `file://${put("gas.txt", text)}`);
      expect(key.privateKey).to.equal(KEY);
    }
  });

  it("takes all but the last line break of the password file for the password", async () => {
    for (const password of ["ends in a space ", "\tin tabs\t", "two lines\n\n", " "]) {
      const file = put("report.json", await encryptSigningKey(KEY, password, 2));
      for (const text of [password, `${password}\n`, `${password}\r\n`, `\uFEFF${password}\n`]) {
        const key = await loadSigningKey("report key", `keystore://${file}`, put("password.txt", text));
        expect(key.privateKey, JSON.stringify(text)).to.equal(KEY);
      }
    }
  });

  it("opens what geth encrypted with the first line, and this node with the text without white space around it", async () => {
    const opens = async (password: string | Uint8Array, text: string) => {
      const account = { address: computeAddress(KEY), privateKey: KEY };
      const json = await encryptKeystoreJson(account, password, { scrypt: { N: 2, r: 8, p: 1 } });
      const uri = `keystore://${put("report.json", json)}`;
      return (await loadSigningKey("report key", uri, put("password.txt", text))).privateKey === KEY;
    };
    expect(await opens("first line ", "first line \nsecond line\n")).to.equal(true);
    expect(await opens("plain", "  plain \n\n")).to.equal(true);
    // ethers would take the sign for "1/2".
    expect(await opens(Buffer.from("½ a loaf"), "½ a loaf\n")).to.equal(true);
  });

  it("opens keystores as geth, Foundry and ethers write them, and one that PBKDF2 made", async () => {
    const password = put("password.txt", "testpassword\n");
    const crypto = await scryptOf("testpassword");
    const address = computeAddress(KEY);
    const keystores: readonly [string, object][] = [
      [KEY, { address: address.slice(2).toLowerCase(), crypto, id: "1", version: 3 }],
      [KEY, { crypto, id: "1", version: 3 }],
      [KEY, { address, Crypto: crypto, id: "1", version: 3 }],
      ["0x7a28b5ba57c53603b0b07b56bba752f7784bf506fa95edc395f5cf6c7514fe9d", { crypto: PBKDF2, version: 3 }],
    ];
    for (const [expected, json] of keystores) {
      const file = put("report.json", `\uFEFF${JSON.stringify(json)}\r\n`);
      const key = await loadSigningKey("report key", `keystore://${file}`, password);
      expect(key.privateKey).to.equal(expected);
    }
  });

  it("refuses a keystore that would need all memory, or is damaged, without a word of it", async () => {
    const password = put("password.txt", "testpassword");
    const load = (text: string) =>
      refusal(loadSigningKey("report key", `keystore://${put("report.json", text)}`, password));
    const crypto = await scryptOf("testpassword");
    const greedy = { ...crypto, kdfparams: { ...crypto.kdfparams, n: 2 ** 30 } };
    expect((await load(JSON.stringify({ crypto: greedy, version: 3 }))).message).to.match(
      /is not an encrypted JSON keystore: .*memory limit exceeded/,
    );
    const half = await load(JSON.stringify({ crypto, version: 3 }).slice(0, 200));
    expect(half.message).to.match(/keystore: it is not valid JSON at line 1, column 201: it ends too early/);
    expect((await load(KEY)).code).to.equal("KEY_INVALID");
  });

  it("does not start without the file, the password, or a key in it", async () => {
    const keystore = put("report.json", await encryptSigningKey(KEY, "right", 1024));
    const wrong = put("wrong.txt", "wrong");
    const load = (uri: string, password?: string) => loadSigningKey("report key", uri, password);
    expect((await refusal(load(`keystore://${folder}/no.json`, wrong))).code).to.equal("KEY_MISSING");
    expect((await refusal(load(`keystore://${keystore}`))).code).to.equal("PASSWORD_MISSING");
    expect((await refusal(load(`keystore://${keystore}`, wrong))).code).to.equal("PASSWORD_WRONG");
    expect((await refusal(load(`keystore://${wrong}`, wrong))).code).to.equal("KEY_INVALID");
    expect((await refusal(load(`file://${wrong}`))).code).to.equal("KEY_INVALID");
  });

  it("reads an ed25519 transport key, and refuses what is none", () => {
    const { pem, publicKey } = createTransportKey();
    expect(publicKeyOf(loadTransportKey(`file://${put("t.pem", pem)}`))).to.equal(publicKey);
    expect(() => loadTransportKey(`file://${put("bad.pem", "no key")}`)).to.throw(
      KeyError,
      /not a private key in PEM/,
    );
    expect(() => loadTransportKey(`file://${folder}/no.pem`)).to.throw(KeyError, /correct its path/);
  });
});
