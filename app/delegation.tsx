import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { isAddress } from "./format.ts";
import { Copy, Status, useSending } from "./sending.tsx";
import { delegate, delegationOf } from "./wallet.ts";
import type { Sending } from "./wallet.ts";

interface Props {
  readonly token: string;
  readonly chainId: number;
  /** Which votes it would count for. */
  readonly note: string;
  readonly onDone?: () => void;
  readonly children?: ComponentChildren;
}

/** Tokens give no votes until their holder has delegated them, if only to the own address. */
export function Delegation({ token, chainId, note, onDone, children }: Props) {
  const { news, isBusy, start } = useSending(chainId);
  const [named, setNamed] = useState("");
  const isFit = named === "" || isAddress(named);

  const give = async (sending: Sending): Promise<string> => {
    const to = await delegate(token, named || null, sending);
    onDone?.();

    return `Your votes are delegated to ${to}.`;
  };

  return (
    <section>
      <p>
        Tokens count only once they are delegated, to yourself or to somebody else. They stay yours. {note}
      </p>
      <div class="field">
        <label>
          Delegate's address{start !== null && " (empty: yourself)"}
          <input
            value={named}
            spellcheck={false}
            onInput={(event) => {
              setNamed(event.currentTarget.value.trim());
            }}
          />
        </label>
        {start !== null && (
          <button
            type="button"
            disabled={isBusy || !isFit}
            onClick={() => {
              start(give);
            }}
          >
            Delegate
          </button>
        )}
      </div>
      {children}
      <Status
        news={isFit ? news : null}
        otherwise={isFit ? "" : "An address is 0x and 40 hexadecimal digits."}
      />
      {isAddress(named) && <Copy transaction={delegationOf(token, named)} chainId={chainId} />}
    </section>
  );
}
