// The long plans are killed only now and then: plan.long.test.ts kills a pool's plan a hundred times, without the command.
import { describeInterruptions } from "./suite.ts";

describeInterruptions({
  "a pool with a gate": 11,
  "a pool with our governor": 9,
  "a gate": 1,
  "a deleverager": 1,
  "one's own lender": 8,
});
