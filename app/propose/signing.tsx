import { useEffect, useState } from "preact/hooks";
import type { Preview } from "../../committee/page/propose/types.ts";
import { Copy, Status, useSending } from "../sending.tsx";
import { connect } from "../network.ts";
import { BallotError, send, sentenceOf } from "../transaction.ts";
import type { Sending, Transaction } from "../transaction.ts";
import { connectWallet } from "../wallets.ts";

interface Props {
  readonly preview: Preview;
  readonly transaction: Transaction;
  readonly chainId: number;
  /** The one that the preview is for. */
  readonly account: string | undefined;
  readonly isSafe: boolean;
  readonly isOld: () => boolean;
  readonly onProposed: () => void;
}

/** Sends the preview's own transaction, and nothing else. */
async function propose({ transaction, account, isOld }: Props, sending: Sending): Promise<void> {
  const from = await connect(sending, "DAO");
  if (from.toLowerCase() !== account?.toLowerCase())
    throw new BallotError("The preview was for another account. Preview again. Nothing was sent.");
  if (isOld())
    throw new BallotError("The preview is older than ten minutes. Preview again. Nothing was sent.");

  const call = { from, ...transaction };
  await sending.wallet.request({ method: "eth_call", params: [call, "latest"] }).catch((error: unknown) => {
    throw new BallotError(`It cannot be proposed now. ${sentenceOf(error)}`);
  });

  if ((await send(call, sending, () => Promise.resolve("unread"))) !== "done")
    throw new BallotError("The governor refused it. The network fee is spent.");
}

export function Signing(props: Props) {
  const { preview, transaction, chainId, account, isSafe, onProposed } = props;
  const { news, isBusy, start } = useSending(chainId, "You can propose.");
  const [isProposed, setProposed] = useState(false);

  const sign = async (sending: Sending): Promise<string> => {
    await propose(props, sending);
    setProposed(true);
    onProposed();

    return "Proposed. It appears under Votes after the nodes' next round.";
  };

  return (
    <div class="signing">
      {account === undefined && (
        <p class="doubt">No account is connected, so it is not known whether you may propose.</p>
      )}
      {account === undefined && start !== null && (
        <button type="button" onClick={() => void connectWallet()}>
          Connect wallet
        </button>
      )}
      {account !== undefined && !isSafe && start !== null && !isProposed && (
        <button
          type="button"
          disabled={isBusy || preview.refusal != null}
          onClick={() => {
            start(sign);
          }}
        >
          Sign and propose
        </button>
      )}
      <Status news={news} />
      {isProposed && <a href="#/">All votes</a>}
      {isSafe && <SafeFile {...props} />}
      {!isProposed && <Copy transaction={transaction} chainId={chainId} />}
    </div>
  );
}

function SafeFile({ preview: { vote, block }, transaction, chainId, account = "" }: Props) {
  const [file, setFile] = useState<string | null>();

  useEffect(() => {
    const batch = {
      name: `Propose: ${vote.title}`,
      steps: [{ what: `Propose “${vote.title}”`, transaction }],
    };

    import("../loan/safe-file.ts").then(
      ({ writeSafeFile }) => {
        setFile(writeSafeFile(batch, { owner: account, chainId, time: block.time }));
      },
      () => {
        setFile(null);
      },
    );
  }, []);

  if (file === null) return <p class="problem">The file for a Safe could not be made. Reload the page.</p>;

  return file === undefined ? null : (
    <a class="button" href={`data:application/json,${encodeURIComponent(file)}`} download="proposal.json">
      Download the file for Safe's Transaction Builder
    </a>
  );
}
