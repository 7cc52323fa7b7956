// Where the shipped models are. A node without a seat reads node.json with this, and must not load inference/.
import { globSync } from "node:fs";
import { dirname, join } from "node:path";

const MODELS = join(import.meta.dirname, "../models");
const CANDIDATES = join(import.meta.dirname, "../candidates");

const listModels = (cwd: string): readonly string[] =>
  globSync("*/manifest.json", { cwd }).map(dirname).sort();

/** Names of the seven models that a new committee is made of. */
export const modelNames = (): readonly string[] => listModels(MODELS);

/** Names of the other models that come with the node. A committee has one only if its DAO chooses it. */
export const candidateNames = (): readonly string[] => listModels(CANDIDATES);

/** Names of all models that come with the node. */
export const shippedModelNames = (): readonly string[] => [...modelNames(), ...candidateNames()];

/** The folder of a model that comes with the node, by its name, or of any other, by its path. */
export function modelFolder(model: string): string {
  if (modelNames().includes(model)) return join(MODELS, model);

  return candidateNames().includes(model) ? join(CANDIDATES, model) : model;
}
