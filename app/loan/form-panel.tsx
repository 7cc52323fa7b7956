import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";

interface Props {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** A form below a loan's summary. It takes the focus when it opens, and gives it to the verdict when it closes. */
export function FormPanel({ title, onClose, children }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    heading.current?.parentElement?.scrollIntoView();

    // The button that opened the form may be gone when it closes.
    const verdict = heading.current?.closest(".loan")?.querySelector<HTMLElement>(".summary h2");
    return () => {
      if (
        document.activeElement === document.body ||
        heading.current?.parentElement?.contains(document.activeElement)
      )
        verdict?.focus();
    };
  }, []);

  return (
    <section class="panel terms-form">
      <h2 ref={heading} tabIndex={-1}>
        {title}
      </h2>
      {children}
      <button type="button" class="quiet" onClick={onClose}>
        Close
      </button>
    </section>
  );
}
