import { expect } from "chai";
import { truncateSync } from "node:fs";
import { readBook } from "../../../../scripts/assess/book.ts";
import { MOST_ASSETS } from "../../../../scripts/assess/book/limits.ts";
import { MAX_MIB } from "../../../../scripts/market-data/file.ts";
import { ALL, aReader, PLAIN } from "./reading.ts";

const rows = (length: number, rowOf: (i: number) => string): string[] =>
  Array.from({ length }, (_, i) => rowOf(i));

describe("A large book", () => {
  const { folder, read } = aReader();

  it("is refused beyond the balances that fit, unless --pool leaves few enough", () => {
    const file = folder.write("many.csv", PLAIN, ...rows(4, (i) => `p${i % 2},${i},debt,USDC,5,,`));
    expect(readBook(file, ALL, 4)).to.have.length(2);
    expect(() => readBook(file, ALL, 3)).to.throw(/more than 3 balances.* --pool.*--max-old-space-size/);
    expect(readBook(file, { ...ALL, pool: "P1" }, 3)[0]!.loans).to.have.length(2);
  });

  it("is refused beyond the size of a file, with advice for books", () => {
    const file = folder.write("long.csv", PLAIN);
    truncateSync(file, MAX_MIB * 2 ** 20 + 1);
    expect(() => readBook(file, ALL)).to.throw(/more than 128 MiB of text.* give each pool a file/);
  });

  it("is refused with too many pools or assets, or with an endless line", () => {
    expect(() => read(PLAIN, ...rows(MOST_ASSETS + 1, (i) => `p${i},a,debt,USDC,5,,`))).to.throw(
      /more than .* assets/,
    );
    expect(() => read(PLAIN, ...rows(MOST_ASSETS + 1, (i) => `p,a,debt,T${i},5,,`))).to.throw(
      /more than .* assets/,
    );
    expect(() => read(PLAIN, ",".repeat(2 ** 21))).to.throw(/a line of more than a million characters/);
  });
});
