import { describeInterruptions } from "./suite.ts";

describeInterruptions({
  "incentive gates and a treasury": 2,
  "a change": 3,
  "a change that no proposal completes": 1,
  "a replacement of hooks and ledgers": 5,
  "a replacement of a canceller": 1,
  "a replacement of a deleverager": 1,
});
