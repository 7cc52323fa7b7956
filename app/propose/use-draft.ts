import { useState } from "preact/hooks";
import { NO_DRAFT, decodeDraft, encodeDraft } from "./link.tsx";
import type { Draft } from "./link.tsx";

const KEY = "breakwater.draft";

/** A tab's own draft comes first, so that another tab does not replace it. A browser may refuse its storage. */
function readStored(): Draft | null {
  try {
    return decodeDraft(sessionStorage.getItem(KEY) ?? localStorage.getItem(KEY) ?? "");
  } catch {
    return null;
  }
}

function store(draft: Draft): boolean {
  try {
    for (const storage of [sessionStorage, localStorage]) storage.setItem(KEY, encodeDraft(draft));
    return true;
  } catch {
    return false;
  }
}

export const isEmpty = ({ title, text, lines, calls }: Draft): boolean =>
  title + text + calls === "" && lines.length === 0;

interface DraftState {
  readonly draft: Draft;
  /** The visitor's own draft, while one from a link is shown that has not been changed. */
  readonly other: Draft | null;
  readonly change: (changes: Partial<Draft>) => void;
  /** After it was proposed, the next visit begins anew. */
  readonly forget: () => void;
}

/** The draft of a link, or else the one that this browser has kept. */
export function useDraft(linked: Draft | null): DraftState {
  const [own] = useState(readStored);
  const [changed, setChanged] = useState<Draft | null>(null);
  const draft = changed ?? linked ?? own ?? NO_DRAFT;

  const keep = (next: Draft): void => {
    const place = store(next) ? "#/propose" : `#/propose/${encodeDraft(next)}`;
    if (location.hash !== place) history.replaceState(null, "", place);
  };

  const other = changed === null && linked !== null && own !== null && !isEmpty(own) ? own : null;

  return {
    draft,
    other,
    change: (changes) => {
      setChanged({ ...draft, ...changes });
      keep({ ...draft, ...changes });
    },
    forget: () => {
      if (other === null) keep(NO_DRAFT);
    },
  };
}
