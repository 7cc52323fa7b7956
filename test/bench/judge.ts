import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { candidateNames } from "../../committee/scoring/shipped-models.ts";
import baseline from "../../research/models/baselines/har/manifest.json" with { type: "json" };
import { changeWithin } from "../../scripts/evaluation/cells.ts";
import type { FullCard } from "../../scripts/judge/html.ts";
import { readFullCard, runJudge, writeStretched } from "../scripts/judge/fixtures.ts";

/** No model and no rule of the verdict was chosen on later hours. */
const FROM = "2024-07-01";

/** What `judge` says of sound and of bad models on bitcoin and ether alone, and how long it takes. */
export async function measureJudge(data: string): Promise<object> {
  const folder = mkdtempSync(join(tmpdir(), "breakwater-judge-"));
  const figures: Record<string, object> = {};

  async function judge(model: string): Promise<FullCard> {
    const out = join(folder, "cards", basename(model));
    const started = performance.now();
    const { text } = await runJudge(
      folder,
      "--model",
      model,
      "--prices",
      resolve(data),
      "--out",
      out,
      ...`--asset BTC --asset ETH --from ${FROM}`.split(" "),
    );
    const seconds = Math.round((performance.now() - started) / 1_000);
    if (!existsSync(join(out, "card.json"))) throw new Error(text);

    const card = readFullCard(out);
    const { days, overall } = card.measures;
    figures[card.model.id] = {
      verdict: card.verdict,
      gain: changeWithin(overall.gain.overCommittee),
      days,
      seconds,
    };
    return card;
  }

  try {
    const cards: FullCard[] = [];
    for (const name of candidateNames()) cards.push(await judge(name));

    await judge(writeStretched(join(folder, "constant"), 0, baseline.trainingBase));

    // With hindsight, these two bad models get the right mean, which makes them hard to tell.
    const usual = cards[0]!.measures.sizes.map(({ observed }) => observed);
    await judge(writeStretched(join(folder, "constant-with-hindsight"), 0, usual));
    await judge(writeStretched(join(folder, "overconfident"), 2, usual));

    return figures;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
