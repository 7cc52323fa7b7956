// Release 0.6.0 exported these from here.
export { planBatch } from "./batch-plan.ts";
export { buildBatch } from "./packing.ts";
export type { Batch } from "./packing.ts";
