import { withNames } from "./format.ts";
import { connectWallet, useWallet } from "./wallets.ts";

/** The account with which the page would vote. Nothing where the browser has no wallet. */
export function Account() {
  const { wallet, account } = useWallet();
  if (wallet === undefined) return null;

  return (
    <p class="account small soft">
      {account === null ? (
        <button type="button" class="quiet" onClick={() => void connectWallet()}>
          Connect wallet
        </button>
      ) : (
        <>
          Connected: <b title={account}>{withNames(account, {})}</b>
        </>
      )}
    </p>
  );
}
