import { expect } from "chai";
import { createRequire } from "node:module";
import type * as Ethers from "ethers";
import { keccak, keccakOfHex, recoverPublicKey } from "../../committee/lib/fast-crypto.ts";
import { fuzz, mutateBytes } from "./mutations.ts";

/** Another instance of ethers than the one in which the tests' process has put our functions. */
const { concat, getBytes, hexlify, keccak256, SigningKey } = createRequire(import.meta.url)(
  "ethers",
) as typeof Ethers;

describe("Fuzzing hashes and signatures", function () {
  this.timeout(600_000);

  it("hashes as ethers does", async () => {
    await fuzz(
      (dice) => getBytes(dice.hex(dice.between(0, 700))),
      (bytes) =>
        expect([hexlify(keccak(bytes)), keccakOfHex(hexlify(bytes))]).to.deep.equal([
          keccak256(bytes),
          keccak256(bytes),
        ]),
    );
  });

  it("recovers the key that ethers does, and refuses what it refuses", async () => {
    await fuzz(
      (dice) => {
        const digest = dice.hex(32);
        const { r, yParityAndS } = new SigningKey(dice.hex(32)).sign(digest);
        const sound = concat([r, yParityAndS]);
        return [
          digest,
          dice.chance(0.2) ? sound : mutateBytes(dice, sound).padEnd(130, "0").slice(0, 130),
        ] as const;
      },
      async (given) => {
        const by = (recover: typeof recoverPublicKey) =>
          Promise.resolve()
            .then(() => recover(...given))
            .catch(() => null);
        expect(await by(recoverPublicKey)).to.equal(
          await by((...all) => SigningKey.recoverPublicKey(...all)),
        );
      },
    );
  });
});
