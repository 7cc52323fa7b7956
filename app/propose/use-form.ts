import { useState } from "preact/hooks";
import { EMPTY_FORM, decodeForm, encodeForm } from "./link.tsx";
import type { FilledForm } from "./link.tsx";

const KEY = "breakwater.draft";

/** A tab's own proposal comes first, so that another tab does not replace it. A browser may refuse its storage. */
function readStored(): FilledForm | null {
  try {
    return decodeForm(sessionStorage.getItem(KEY) ?? localStorage.getItem(KEY) ?? "");
  } catch {
    return null;
  }
}

function store(filled: FilledForm): boolean {
  try {
    for (const storage of [sessionStorage, localStorage]) storage.setItem(KEY, encodeForm(filled));
    return true;
  } catch {
    return false;
  }
}

export const isEmpty = ({ title, text, lines, calls }: FilledForm): boolean =>
  title + text + calls === "" && lines.length === 0;

interface FormState {
  readonly filled: FilledForm;
  /** The visitor's own proposal, while one from a link is shown that has not been changed. */
  readonly other: FilledForm | null;
  readonly change: (changes: Partial<FilledForm>) => void;
  /** After it was proposed, the next visit begins anew. */
  readonly forget: () => void;
}

/** The proposal of a link, or else the one that this browser has kept. */
export function useForm(linked: FilledForm | null): FormState {
  const [own] = useState(readStored);
  const [changed, setChanged] = useState<FilledForm | null>(null);
  const filled = changed ?? linked ?? own ?? EMPTY_FORM;

  const keep = (next: FilledForm): void => {
    const place = store(next) ? "#/propose" : `#/propose/${encodeForm(next)}`;
    if (location.hash !== place) history.replaceState(null, "", place);
  };

  const other = changed === null && linked !== null && own !== null && !isEmpty(own) ? own : null;

  return {
    filled,
    other,
    change: (changes) => {
      setChanged({ ...filled, ...changes });
      keep({ ...filled, ...changes });
    },
    forget: () => {
      if (other === null) keep(EMPTY_FORM);
    },
  };
}
