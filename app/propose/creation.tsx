import { useState } from "preact/hooks";
import { Copy, Status, WalletChoice, useSending } from "../sending.tsx";
import { BallotError, connect, send } from "../wallet.ts";
import type { Sending, Transaction } from "../wallet.ts";

interface Props {
  readonly transaction: Transaction;
  readonly chainId: number;
}

/** Creates the contract without which a draft cannot be proposed. */
export function Creation({ transaction, chainId }: Props) {
  const { news, isBusy, start } = useSending(chainId, "You can create the contract.");
  const [isCreated, setCreated] = useState(false);

  const create = async (sending: Sending): Promise<string> => {
    const call = { from: await connect(sending, "DAO"), ...transaction };
    if ((await send(call, sending, () => Promise.resolve("unread"))) !== "done")
      throw new BallotError("It failed, perhaps because somebody else was first. Preview again.");

    setCreated(true);
    return "Created. Preview again.";
  };

  return (
    <div class="signing">
      {start !== null && !isCreated && (
        <button
          type="button"
          disabled={isBusy}
          onClick={() => {
            start(create);
          }}
        >
          Create the contract
        </button>
      )}
      <Status news={news} />
      <WalletChoice />
      {!isCreated && <Copy transaction={transaction} chainId={chainId} />}
    </div>
  );
}
