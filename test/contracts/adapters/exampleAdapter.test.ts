// The manual's example project, on the sources. test/scripts/tools/pack/example.long.test.ts runs it on the packed package.
import "../../../docs/example/test/properties.test.ts";
import "../../../docs/example/test/scores.test.ts";
