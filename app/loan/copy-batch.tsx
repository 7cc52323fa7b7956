import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { withNames } from "../format.ts";
import type { Batch } from "./safe-batch.ts";
import type { Origin, writeSafeFile } from "./safe-file.ts";
import { Field } from "../sending.tsx";
import { chainName } from "../network.ts";

type Writer = { readonly writeSafeFile: typeof writeSafeFile } | "unloaded" | "failed";

interface CopyBatchProps extends Origin {
  readonly batch: Batch;
  /** Why the transactions must not be taken now. */
  readonly hold?: string | null;
  /** What to know before signing. */
  readonly children?: ComponentChildren;
}

/** Transactions as a file for a Safe, and one by one for copying. It needs no wallet. */
export function CopyBatch({ batch, hold = null, children, ...origin }: CopyBatchProps) {
  const { name, steps } = batch;
  const [writer, setWriter] = useState<Writer>("unloaded");
  const loadWriter = (): void => {
    import("./safe-file.ts").then(setWriter, () => {
      setWriter("failed");
    });
  };

  const fileName = `${name.toLowerCase().replaceAll(/[^a-z0-9]+/g, "-")}.json`;
  const isSingle = steps.length === 1;

  return (
    <details class="topic batch" onToggle={loadWriter}>
      <summary>{withNames(name, {})} from a Safe or another device</summary>
      {hold !== null && <p>{hold}</p>}
      <div hidden={hold !== null}>
        {children}
        {writer === "failed" && (
          <p class="problem">The file for a Safe could not be made. Reload the page.</p>
        )}
        {typeof writer === "object" && (
          <p>
            <a
              href={`data:application/json,${encodeURIComponent(writer.writeSafeFile(batch, origin))}`}
              download={fileName}
            >
              Download the file for Safe's Transaction Builder
            </a>
          </p>
        )}
        <p>
          By hand, send {isSingle ? "this transaction" : `these ${steps.length} transactions in their order`}{" "}
          from the loan's address, on {chainName(origin.chainId)} and without any value.
        </p>
        {steps.map(({ what, transaction: { to, data } }, i) => (
          <div key={i} role="group" aria-label={what}>
            {!isSingle && (
              <b>
                {i + 1}. {withNames(what, {})}
              </b>
            )}
            <Field name="To" value={to} />
            <Field name="Data" value={data} />
          </div>
        ))}
      </div>
    </details>
  );
}
