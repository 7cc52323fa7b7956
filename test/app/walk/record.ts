// The tab Record, held against the committee's contract and the ledger.
import type { Page } from "playwright-core";
import { check } from "./compare.ts";
import type { Contracts } from "./contracts.ts";

/** The ledger's unit of a squared error. */
const ONE = 1e8;

export async function compareRecord(page: Page, { committee, ledger }: Contracts): Promise<string[]> {
  const folded = page.locator("details:not([open]) > summary", { hasText: "Each node's model and weight" });
  for (const summary of await folded.elementHandles()) await summary.dispatchEvent("click");

  const text = (await page.getByRole("main").allInnerTexts()).join();
  const attendance = await page.locator(".attendance li").allInnerTexts();
  const rows = await page.locator(".seats tbody tr").allInnerTexts();
  const weights = await committee.weights();

  const ofSeats = weights.map(async (weightBps, member) => {
    const { config, suspended } = await committee.memberAt(member);
    const { loss, events } = await ledger.standingOf(config.signer);
    const [, weight = null, error = "none yet"] = rows[member]?.replaceAll("\u00a0", " ").split("\t") ?? [];

    return [
      ...check(`weight of node ${member}`, weight, [`${(Number(weightBps) / 100).toFixed(1)} %`]),
      ...check(`error of node ${member}`, error, [
        events === 0n ? "none yet" : (Number(loss) / Number(events) / ONE).toFixed(3),
      ]),
      ...check(`suspension of node ${member}`, String(attendance[member]?.includes("suspended")), [
        String(suspended),
      ]),
    ];
  });

  const [, size = null, quorum = null] = /of (\d+) nodes gave their scores; (\d+) must/.exec(text) ?? [];
  return [
    ...check("size of the committee", size, [String(weights.length)]),
    ...check("quorum", quorum, [String(await committee.quorum())]),
    ...check("warning", /can be gamed/.exec(text)?.[0] ?? null, [null]),
    ...(await Promise.all(ofSeats)).flat(),
  ];
}
