import { withNames } from "./format.ts";
import { connectWallet, useWallet } from "./wallets.ts";

/** One choice for all tabs. Nothing where there is none to make. */
export function WalletChoice() {
  const { wallets, chosen, choose } = useWallet();
  if (wallets.length < 2) return null;

  return (
    <label class="wallet-choice small">
      Wallet{" "}
      <select
        onChange={(event) => {
          choose(event.currentTarget.value);
        }}
      >
        {wallets.map(([key, name]) => (
          <option key={key} value={key} selected={key === chosen}>
            {name}
          </option>
        ))}
      </select>
    </label>
  );
}

export function ConnectionNotice() {
  const { refusal } = useWallet();

  return (
    refusal !== null && (
      <p class="attempt trouble" role="alert">
        The wallet is not connected. {refusal}
      </p>
    )
  );
}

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
