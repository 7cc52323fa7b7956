// The Solidity compiler from npm, with a cache for its table of functions.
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

function addCache(table: Table): void {
  const functions: unknown[] = Array.from({ length: table.length });

  table.get = (index) => (functions[index] ??= get.call(table, index));

  table.set = (index, value) => {
    functions[index] = undefined;
    set.call(table, index, value);
  };
}

/** The compiler does not export its table, but reads it while it loads. Other compilers in the process keep theirs as it is. */
function loadCompiler(): unknown {
  prototype.get = function (index) {
    addCache(this);
    return this.get(index);
  };

  try {
    return createRequire(import.meta.url)("solc/soljson.js");
  } finally {
    prototype.get = get;
  }
}

export default loadCompiler();
