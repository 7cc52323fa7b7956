import { createGzip, gzipSync } from "node:zlib";
import { createWriteStream, truncateSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { expect } from "chai";
import { MarketDataError } from "../../../scripts/market-data/errors.ts";
import { MAX_MIB, needFile, readPieces } from "../../../scripts/market-data/file.ts";
import { records } from "../../../scripts/market-data/records.ts";
import { AFolder } from "./a-folder.ts";

const MIB = 2 ** 20;
const readText = (path: string): string => [...readPieces(path)].join("");

describe("needFile", () => {
  let folder: AFolder;
  beforeEach(() => {
    folder = new AFolder();
  });
  afterEach(() => {
    folder.remove();
  });

  it("says whether the folder, the file in it or nothing is missing", () => {
    const path = folder.write("prices.csv", "ts,ETH\n");
    expect(needFile(folder.path, "prices.csv.gz")).to.equal(path);
    const refuses = (where: string, sentence: string): void => {
      expect(() => needFile(where, "rates.csv.gz")).to.throw(MarketDataError, sentence);
    };
    refuses(
      join(folder.path, "none"),
      `There is no data folder at ${join(folder.path, "none")}: name a folder`,
    );
    refuses(path, `${path} is a file: name a folder with --data that holds rates.csv.gz.`);
    refuses(folder.path, `${folder.path} has no rates.csv.gz: add it, or name a folder`);
  });
});

describe("readPieces", () => {
  let folder: AFolder;
  beforeEach(() => {
    folder = new AFolder();
  });
  afterEach(() => {
    folder.remove();
  });

  it("refuses a file that is too large by its size alone", () => {
    const path = folder.write("large.csv", "ts,ETH\n");
    truncateSync(path, MAX_MIB * MIB + 1);
    expect(() => readText(path)).to.throw(MarketDataError, `more than ${MAX_MIB} MiB of text`);
  });

  it("refuses a packed file that unpacks into too much", async () => {
    const path = join(folder.path, "bomb.csv.gz");
    const megabyte = Buffer.alloc(MIB, "0,1\n");
    const parts = Array.from({ length: MAX_MIB + 1 }, () => megabyte);
    await pipeline(Readable.from(parts), createGzip({ level: 1 }), createWriteStream(path));
    expect(() => readText(path)).to.throw(MarketDataError, `more than ${MAX_MIB} MiB of text`);
  });

  it("loses nothing between pieces: no letter, no line of a quoted cell and no line number", () => {
    const rows = Array.from({ length: 20_000 }, (_, i) => [String(Math.sin(i)), `€ "${i}"\n€,€`]);
    const text = rows.map(([number, words]) => `${number},"${words!.replaceAll('"', '""')}"`).join("\r\n");
    for (const content of [text, gzipSync(text), Buffer.from(`\uFEFF${text}`, "utf16le")]) {
      const path = folder.write("long.csv", content);
      expect([...readPieces(path)].length).to.be.above(5);
      expect([...records(path, ",")]).to.deep.equal(rows.map((cells, i) => ({ line: 1 + 2 * i, cells })));
    }
  });

  it("refuses a folder in a file's place", () => {
    expect(() => readText(folder.path)).to.throw(MarketDataError, `${folder.path} cannot be read`);
  });
});
