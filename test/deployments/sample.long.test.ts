// The quick kinds. Every night, every.long.test.ts runs all of them.
import { describeDeployment } from "./suite.ts";

describeDeployment("a gate", 2);
describeDeployment("one's own lender", 8);
describeDeployment("a replacement of a deleverager");
