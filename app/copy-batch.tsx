import type { ComponentChildren } from "preact";
import { withNames } from "./format.ts";
import { writeSafeFile } from "./safe-batch.ts";
import type { Batch } from "./safe-batch.ts";
import { Field } from "./sending.tsx";
import { chainName } from "./wallet.ts";

interface CopyBatchProps {
  readonly batch: Batch;
  readonly owner: string;
  readonly chainId: number;
  readonly time: number;
  /** What to know before signing. */
  readonly children?: ComponentChildren;
}

/** Transactions as a file for a Safe, and one by one for copying. It needs no wallet. */
export function CopyBatch({ batch, children, ...origin }: CopyBatchProps) {
  const { name, steps } = batch;
  const file = `data:application/json,${encodeURIComponent(writeSafeFile(batch, origin))}`;
  const fileName = `${name.toLowerCase().replaceAll(/[^a-z0-9]+/g, "-")}.json`;
  const isSingle = steps.length === 1;

  return (
    <details class="batch">
      <summary>{withNames(name, {})} from a Safe or another device</summary>
      {children}
      <p>
        <a href={file} download={fileName}>
          Download the file for Safe's Transaction Builder
        </a>
        , or send {isSingle ? "this transaction" : `these ${steps.length} transactions in their order`} from
        the loan's address, on {chainName(origin.chainId)} and without any value.
      </p>
      {steps.map(({ what, transaction: { to, data } }, i) => (
        <div key={to} role="group" aria-label={what}>
          {!isSingle && (
            <b>
              {i + 1}. {withNames(what, {})}
            </b>
          )}
          <Field name="To" value={to} />
          <Field name="Data" value={data} />
        </div>
      ))}
    </details>
  );
}
