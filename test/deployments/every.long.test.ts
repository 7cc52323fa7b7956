import { KINDS } from "./kinds.ts";
import type { Kind } from "./kinds.ts";
import { describeDeployment } from "./suite.ts";

for (const kind of Object.keys(KINDS)) describeDeployment(kind as Kind);
