import { writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { getAddress, id, toBeHex, zeroPadValue } from "ethers";
import { readBorrowers } from "../../../scripts/live-pool/borrowers.ts";
import { aFolder, refusalOf } from "../assess/assessing.ts";

const [ONE, TWO] = [`0x${"ab".repeat(20)}`, `0x00${"c7".repeat(19)}`];
const HASH = id("a transaction");

describe("A list of borrowers", () => {
  const folder = aFolder();
  const FORMS: Readonly<Record<string, string | Buffer>> = {
    "a plain list": `${ONE}\r\n${TWO}\r\n${ONE}`,
    "an explorer's holders": `"HolderAddress","Balance"\n"${getAddress(ONE)}","1,200.5"\n"${TWO}","3"\n`,
    "an explorer's transfers": `Txhash,From,To\n${HASH},0x${"0".repeat(40)},${ONE}\n${HASH},${ONE},${TWO}\n`,
    "a subgraph's answer": JSON.stringify({
      data: { users: [{ id: ONE }, { id: `${TWO}0x${"0".repeat(40)}` }] },
    }),
    "Postgres's bytes": `borrower;n\n\\x${ONE.slice(2)};${"1".repeat(45)}\n\\x${TWO.slice(2)};2\n`,
    "addresses without a prefix": `${ONE.slice(2)}\n${TWO.slice(2).toUpperCase()}\n`,
    "topics of logs": `${zeroPadValue(ONE, 32)},${HASH}\n${zeroPadValue(TWO, 32)}\n`,
    "UTF-16": Buffer.from(`\ufeff${ONE}\t1\n${TWO}\t2\n`, "utf16le"),
    gzip: gzipSync(`${ONE}\n${TWO}\n`),
  };
  for (const [form, content] of Object.entries(FORMS))
    it(`is read from ${form}`, () => {
      writeFileSync(folder.path("list"), content);
      expect(readBorrowers([folder.path("list")])).to.deep.equal([ONE, TWO]);
    });

  it("is read whole from JSON in one line of several megabytes", () => {
    const users = Array.from({ length: 60_000 }, (_, place) => toBeHex(0x100000 + place, 20));

    expect(readBorrowers([folder.write("users.json", JSON.stringify(users))])).to.deep.equal(users);
  });

  it("is refused before the endpoint is asked if it is missing, or holds no whole address", async () => {
    const refusal = (file: string) =>
      refusalOf("--rpc", "http://127.0.0.1:9", "--pool", ONE, "--borrowers", file);
    expect(
      await refusal(folder.write("short.csv", "borrower", "0xabab…abab", HASH, ONE.slice(0, -1))),
    ).to.include("short.csv holds no address");
    expect(await refusal(folder.path("absent.csv"))).to.include("absent.csv");
  });
});
