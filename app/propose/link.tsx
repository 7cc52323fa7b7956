// A proposal as a link. It stands behind the #, so that no server sees it.
import type { ComponentChildren } from "preact";
import type { ProposalForm } from "../../committee/page/propose/types.ts";
import type { SuggestedProposal } from "../../committee/page/timeline/types.ts";

/** Without a governor or a pool, the node's first ones are meant. */
export interface FilledForm extends Omit<ProposalForm, "governor" | "account"> {
  readonly governor?: string | undefined;
  /** For the proposer, and no part of the proposal. */
  readonly notes?: readonly string[] | undefined;
  /** The line from which the form has made the title, unless the proposer has written one. */
  readonly titledBy?: string | undefined;
}

export const EMPTY_FORM: FilledForm = { title: "", text: "", lines: [], calls: "" };

export function encodeForm(filled: FilledForm | SuggestedProposal): string {
  const bytes = Array.from(new TextEncoder().encode(JSON.stringify(filled)), (byte) =>
    String.fromCharCode(byte),
  );

  return btoa(bytes.join("")).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

const toText = (value: unknown): string => (typeof value === "string" ? value : "");
const toLines = (value: unknown): string[] =>
  Array.isArray(value) ? value.map((line) => toText(line).replaceAll(/\s+/g, " ")) : [];

/** Anybody can make a link, so only text is taken from it. Null if it is damaged. */
export function decodeForm(code: string): FilledForm | null {
  try {
    const bytes = Uint8Array.from(atob(code.replaceAll("-", "+").replaceAll("_", "/")), (char) =>
      char.charCodeAt(0),
    );
    const found = JSON.parse(new TextDecoder().decode(bytes)) as Record<string, unknown>;

    return {
      governor: toText(found["governor"]) || undefined,
      pool: toText(found["pool"]) || undefined,
      title: toText(found["title"]).replaceAll(/\s+/g, " "),
      text: toText(found["text"]),
      lines: toLines(found["lines"]),
      calls: toText(found["calls"]),
      notes: toLines(found["notes"]),
      ...(typeof found["titledBy"] === "string" && { titledBy: found["titledBy"] }),
    };
  } catch {
    return null;
  }
}

interface Props {
  readonly proposal: SuggestedProposal;
  readonly children: ComponentChildren;
}

export const ProposeLink = ({ proposal, children }: Props) => (
  <a class="button" href={`#/propose/${encodeForm(proposal)}`}>
    {children}
  </a>
);
