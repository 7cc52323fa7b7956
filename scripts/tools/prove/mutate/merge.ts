// All mutants in one source: each place that changes is written once for every mutant, and a number in the bytecode
// chooses which one runs. So a contract is compiled once, not once a mutant.
import { rangeOf } from "../solc.ts";
import type { AstNode } from "../solc.ts";
import { fromBytes, toBytes } from "./mutants.ts";
import type { Mutant } from "./mutants.ts";

const SWITCH = "project/scripts/tools/prove/mutate/isMutant.sol";

/** The source with all of its mutants. */
export function merge(source: string, mutants: readonly Mutant[]): string {
  if (mutants.length === 0) return source;
  const groups = Map.groupBy(mutants, ({ place }) => `${place.start}-${place.end}`);
  // Outermost first.
  const places = [...groups.values()].toSorted(
    ([a], [b]) => (a?.place.start ?? 0) - (b?.place.start ?? 0) || (b?.place.end ?? 0) - (a?.place.end ?? 0),
  );
  const bytes = toBytes(source);
  const text = write(bytes, 0, bytes.length, places);
  return fromBytes(`${text}\nimport { CHOSEN, isMutant } from "${SWITCH}";\n`);
}

/** The source from `start` to `end`, with those of the places that lie within. */
function write(source: string, start: number, end: number, places: readonly (readonly Mutant[])[]): string {
  let [text, at] = ["", start];
  places.forEach((mutants, i) => {
    const place = mutants[0]?.place;
    // A place inside the one before is written with it.
    if (!place || place.start < at || place.end > end) return;
    const within = (from: number, to: number): string => write(source, from, to, places.slice(i + 1));
    text += source.slice(at, place.start) + FORMS[place.form](source, mutants, within);
    at = place.end;
  });
  return text + source.slice(at, end);
}

type Within = (start: number, end: number) => string;
type Form = (source: string, mutants: readonly Mutant[], within: Within) => string;

/** The place with the mutant's change. */
const changed = (source: string, { place, edit }: Mutant): string =>
  source.slice(place.start, edit.start) + edit.text + source.slice(edit.end, place.end);

const choice =
  (condition: (id: string) => string): Form =>
  (source, mutants, within) => {
    const { type, start, end } = (mutants[0] as Mutant).place;
    const variants = mutants.map((one) => `${condition(one.id)} ? ${type}(${changed(source, one)}) : `);
    return `(${variants.join("")}${type}(${within(start, end)}))`;
  };

const FORMS: Readonly<Record<Mutant["place"]["form"], Form>> = {
  expression: choice((id) => `isMutant(0x${id})`),
  // A constant calls no function.
  constant: choice((id) => `CHOSEN == 0x${id}`),
  statement: (source, mutants, within) => {
    const { start, end } = (mutants[0] as Mutant).place;
    const variants = mutants.map((one) => `if (isMutant(0x${one.id})) { ${changed(source, one)} } else `);
    return `{ ${variants.join("")}{ ${within(start, end)} } }`;
  },
  function: withoutModifier,
};

/** The function asks one of its own that has all modifiers, or all but the mutant's, and these share its body. */
function withoutModifier(source: string, mutants: readonly Mutant[], within: Within): string {
  const { node } = (mutants[0] as Mutant).place;
  const plain: Within = (start, end) => source.slice(start, end);
  const { body, modifiers, parameters, returnParameters } = node as unknown as Readonly<{
    body: AstNode;
    modifiers: readonly AstNode[];
    parameters: AstNode & { readonly parameters: readonly { readonly name: string }[] };
    returnParameters: AstNode & { readonly parameters: readonly unknown[] };
  }>;
  const returns =
    returnParameters.parameters.length > 0 ? `returns ${plain(...rangeOf(returnParameters))}` : "";
  const mutability = String(node["stateMutability"]).replace(/nonpayable|payable/, "");
  const name = `${String(node["name"])}_${mutants[0]?.id ?? ""}`;
  const call = (suffix: string): string =>
    `{ return ${name}${suffix}(${parameters.parameters.map((one) => one.name).join(", ")}); }`;
  const own = (suffix: string, heads: readonly string[], code: string): string =>
    ` function ${name}${suffix}${plain(...rangeOf(parameters))} private ${mutability} ${heads.join(" ")} ${returns} ${code}`;
  const [start, end] = rangeOf(node);
  const [bodyStart] = rangeOf(body);
  // The head keeps all but its modifiers.
  let [head, at] = ["", start];
  for (const [from, to] of modifiers.map(rangeOf)) [head, at] = [head + plain(at, from), to];
  const variants = mutants.map(({ id, edit }) => {
    const kept = modifiers.map(rangeOf).filter(([from]) => from !== edit.start);
    return own(
      `_${id}`,
      kept.map((range) => plain(...range)),
      call("_body"),
    );
  });
  const choices = mutants.map(({ id }) => `if (isMutant(0x${id})) ${call(`_${id}`)} `);
  return [
    `${head}${plain(at, bodyStart)}{ ${choices.join("")}${call("_all")} }`,
    ...variants,
    own(
      "_all",
      modifiers.map((modifier) => within(...rangeOf(modifier))),
      call("_body"),
    ),
    own("_body", [], within(bodyStart, end)),
  ].join("");
}
