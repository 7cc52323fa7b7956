import { useEffect } from "preact/hooks";

const EVENT = "breakwater:block";

/** Tells the page that the chain has changed up to this block, so that it does not wait for its next reading. */
export function announceBlock(block: number): void {
  dispatchEvent(new CustomEvent(EVENT, { detail: block }));
}

export function useAnnouncedBlock(onBlock: (block: number) => void): void {
  useEffect(() => {
    const listener = (event: Event): void => {
      onBlock((event as CustomEvent<number>).detail);
    };

    addEventListener(EVENT, listener);
    return () => {
      removeEventListener(EVENT, listener);
    };
  });
}
