import { expect } from "chai";
import { id } from "ethers";
import { ChainError } from "../../../committee/chain/errors.ts";
import { readAllLogs } from "../../../committee/chain/logs.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { spanOf } from "../../fixtures/endpoints/aProvider.ts";
import { MANNERS } from "../../fixtures/endpoints/refusals.ts";
import type { Refusal } from "../../fixtures/endpoints/refusals.ts";
import { NEVER, aReading, endReadings } from "../../fixtures/endpoints/withProviders.ts";
import type { Reading } from "../../fixtures/endpoints/withProviders.ts";

const TARGET: Hex = `0x${"ca".repeat(20)}`;
const BLOCK = id("block 7") as Hex;
const REVERT_DATA = `0x08c379a0${"00".repeat(32)}`;
const FILTER = { address: TARGET, topics: ["0x01"] };

const call = ({ rpc }: Reading) => rpc.call(TARGET, "0x82ad56cb", BLOCK, NEVER);
const nameOf = ({ error, status, text }: Refusal) =>
  `"${error?.message ?? text ?? ""}" (${error?.code ?? "no code"}, HTTP ${status ?? 200})`;

for (const protocol of ["http", "ws"] as const) {
  for (const [client, manners] of Object.entries(MANNERS)) {
    describe(`${client} over ${protocol}`, () => {
      afterEach(endReadings);

      it("reverts a call, which is the chain's answer", async () => {
        const reading = await aReading(2, { protocol });
        const [first, second] = reading.providers;
        first!.faults = () => manners.reverted(REVERT_DATA);
        const error = await call(reading).catch((caught: unknown) => caught);
        expect(error).to.be.instanceOf(ChainError).with.property("code", "CALL_REVERTED");
        expect((error as ChainError).data["data"]).to.equal(REVERT_DATA);
        expect(second!.asked).to.have.length(0);
        expect(reading.failures).to.have.length(0);
      });

      const overSocket = ({ status, error }: Refusal) => protocol === "ws" && status !== undefined && !error;
      for (const refusal of [...manners.missing, ...manners.limited, ...manners.failed]) {
        if (overSocket(refusal)) continue;
        it(`says ${nameOf(refusal)}, so that the next endpoint is asked`, async () => {
          const reading = await aReading(2, { protocol });
          const [first, second] = reading.providers;
          first!.faults = () => refusal;
          second!.faults = () => ({ result: "0x0b" });
          expect(await call(reading)).to.equal("0x0b");
          expect(reading.failures.length > 0, "left alone").to.equal(
            manners.limited.includes(refusal) || refusal.error?.message === "Internal error",
          );
        });
      }

      for (const refusal of manners.tooMuch) {
        if (overSocket(refusal)) continue;
        it(`says ${nameOf(refusal)} of too many logs, and is asked for fewer from then on`, async () => {
          const reading = await aReading(1, { protocol });
          const [provider] = reading.providers;
          provider!.head = 44_999;
          provider!.faults = (request) => (spanOf(request) > 1_500 ? refusal : null);
          await readAllLogs(reading.rpc, FILTER, 0n, 29_999n, NEVER);
          const refused = () => provider!.asked.filter((request) => spanOf(request) > 1_500).length;
          expect(provider!.asked.length).to.be.below(40);
          const before = refused();
          await readAllLogs(reading.rpc, FILTER, 30_000n, 44_999n, NEVER);
          expect(refused() - before, "refused once more").to.be.at.most(1);
          expect(reading.failures, "in quarantine").to.have.length(0);
        });
      }
    });
  }
}
