import type { Preview } from "../../committee/page/propose/types.ts";
import { Copy, Status, useSending } from "../sending.tsx";
import { connect } from "../network.ts";
import { BallotError, send } from "../transaction.ts";
import type { Progress, Sending } from "../transaction.ts";

interface Props {
  readonly creation: NonNullable<Preview["creation"]>;
  readonly chainId: number;
  readonly onCreated: () => void;
}

/** Creates the contract without which a proposal cannot be sent. */
export function Creation({ creation: { creates, to, data }, chainId, onCreated }: Props) {
  const transaction = { to, data, value: "0x0" };
  const { news, isBusy, start } = useSending(chainId, "You can create the contract.");

  const create = async (sending: Sending): Promise<string> => {
    const call = { from: await connect(sending, "DAO"), ...transaction };
    const look = async (): Promise<Progress> => {
      const code = await sending.wallet
        .request({ method: "eth_getCode", params: [creates, "latest"] })
        .catch(() => null);

      return code == null ? "unread" : code === "0x" ? "open" : "done";
    };

    // Somebody else may have been first, and a second creation would burn all of its gas.
    if ((await look()) !== "done" && (await send(call, sending, look)) !== "done")
      throw new BallotError("It failed, perhaps because somebody else was first. Preview again.");

    onCreated();
    return "Created.";
  };

  return (
    <div class="signing">
      {start !== null && (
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
      <Copy transaction={transaction} chainId={chainId} />
    </div>
  );
}
