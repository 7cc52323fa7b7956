// Prints what every shipped model forecasts for the newest window of the features vector.
import { join } from "node:path";
import { loadModel } from "../../../../committee/scoring/inference/model.ts";
import { MODELS, shippedModels, vectorWindow } from "./fixtures.ts";

const forecasts: Record<string, number[]> = {};
for (const id of shippedModels()) {
  const model = await loadModel(join(MODELS, id));
  const [row] = await model.probabilities([vectorWindow(model.manifest)]);
  forecasts[id] = [...row!];
  await model.close();
}
process.stdout.write(JSON.stringify(forecasts));
