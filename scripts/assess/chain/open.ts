// Deprecated: scripts import this path of the released package. Use command-line/chain.ts.
export * from "../../command-line/chain.ts";
