import { useState } from "preact/hooks";
import { findAddressFault } from "../committee/lib/typed-address.ts";
import { Copy, Status, useSending } from "./sending.tsx";
import type { Sending } from "./transaction.ts";
import { delegate, delegationOf } from "./wallet.ts";

interface Props {
  readonly token: string;
  readonly chainId: number;
  /** Which votes it would count for. */
  readonly note: string;
  readonly onDone?: () => void;
}

/** Tokens give no votes until their holder has delegated them, if only to the own address. */
export function Delegation({ token, chainId, note, onDone }: Props) {
  const { news, isBusy, start } = useSending(chainId);
  const [named, setNamed] = useState("");
  const fault = named === "" ? null : findAddressFault(named);

  const give = async (sending: Sending): Promise<string> => {
    const to = await delegate(token, named.toLowerCase() || null, sending);
    onDone?.();

    return `Your votes are delegated to ${named || to}.`;
  };

  return (
    <section>
      <p>
        Tokens count only once they are delegated, to yourself or to somebody else. They stay yours. {note}
      </p>
      <p class="small soft">
        A risk gate takes votes that have just moved for a possible takeover. If they are many against the
        quorum, the next proposals need more votes, up to the class Strict.
      </p>
      <div class="field">
        <label>
          Delegate's address{start !== null && " (empty: yourself)"}
          <input
            value={named}
            spellcheck={false}
            aria-invalid={fault !== null}
            onInput={(event) => {
              setNamed(event.currentTarget.value.trim());
            }}
          />
        </label>
        {start !== null && (
          <button
            type="button"
            disabled={isBusy || fault !== null}
            onClick={() => {
              start(give);
            }}
          >
            Delegate
          </button>
        )}
      </div>
      <Status
        news={fault === null ? news : null}
        otherwise={fault === null ? "" : `The delegate ${fault}.`}
      />
      {named !== "" && fault === null && <Copy transaction={delegationOf(token, named)} chainId={chainId} />}
    </section>
  );
}
