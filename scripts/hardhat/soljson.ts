// The Solidity compiler from npm, with a cache for its table of functions. Hardhat loads this file in a process of its own.
//
// Every C++ call that may throw leaves WebAssembly and looks its target up with `Table.get`, which is slow in V8. Those
// lookups take about a third of a build. The cache changes nothing in the compiler's output.
import { createRequire } from "node:module";

interface Table {
  readonly length: number;
  get: (this: Table, index: number) => unknown;
  set: (this: Table, index: number, value: unknown) => void;
}

declare const WebAssembly: { readonly Table: { readonly prototype: Table } };

const { prototype } = WebAssembly.Table;
const { get, set } = prototype;

/** The compiler has only one table. */
let functions: unknown[] | null = null;

prototype.get = function (index) {
  functions ??= Array.from({ length: this.length });
  return (functions[index] ??= get.call(this, index));
};

prototype.set = function (index, value) {
  functions = null;
  set.call(this, index, value);
};

export default createRequire(import.meta.url)("solc/soljson.js") as unknown;
