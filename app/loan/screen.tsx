import { useState } from "preact/hooks";
import { findAddressFault } from "../../committee/lib/typed-address.ts";
import type { Shown } from "../feeds.ts";
import { withNames } from "../format.ts";
import { connectWallet, useWallet } from "../wallets.ts";
import { useFollowed } from "./follow.ts";
import { LoanList } from "./loans.tsx";
import { RunLoans } from "./replay.tsx";
import { describeLoans } from "./view.ts";

/** "Is my loan safe?" `id` is what stands in the link. */
export const LoanScreen = ({ id, ...feed }: Shown & { readonly id: string }) =>
  feed.player === null ? (
    <NodeLoans {...feed} linked={id} />
  ) : (
    <RunLoans state={feed.state} player={feed.player} id={id} />
  );

/** Of the address in the link, or else of the connected wallet. */
function NodeLoans({ linked, ...feed }: Shown & { readonly linked: string }) {
  const { account } = useWallet();
  const address = linked === "" ? (account ?? "") : linked;
  const fault = findAddressFault(address);
  const isValid = fault === null;

  return (
    <>
      <div class="loan-head">
        <h1>Is my loan safe?</h1>
        {isValid && (
          <details key={address}>
            <summary aria-label={`Address ${withNames(address, {})}: choose another`}>
              {withNames(address, {})}
            </summary>
            <AddressForm address={address} />
          </details>
        )}
      </div>
      {isValid ? (
        <LiveLoans key={address} {...feed} address={address} />
      ) : (
        <section class="panel narrow">
          <AddressForm key={address} address={address} />
          <p role="status">{address !== "" && `The borrower ${fault}.`}</p>
        </section>
      )}
    </>
  );
}

function LiveLoans({ address, state, now, trouble: ofState }: Shown & { readonly address: string }) {
  const { answer, trouble } = useFollowed(address);
  const [awaitedBlock, onChanged] = useState(0);

  if (answer === null)
    return (
      <p role="status" class={trouble === null ? "soft" : "problem"}>
        {trouble === null ? "Reading the loan…" : `${trouble} Nothing is known about this loan.`}
      </p>
    );

  const isBehind = (answer.block ?? Infinity) < awaitedBlock;
  const view = describeLoans({ answer, state, now, trouble: trouble ?? ofState, isBehind, isRun: false });
  const owner = { owner: answer.address, time: answer.time, chainId: state.chainId, isBehind, onChanged };

  return <LoanList {...view} owner={owner} />;
}

function AddressForm({ address }: { readonly address: string }) {
  const { wallet, account } = useWallet();
  const [typed, setTyped] = useState(address);

  const showOwn = async (): Promise<void> => {
    await connectWallet();
    location.hash = "#/loan";
  };

  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        location.hash = `#/loan/${encodeURIComponent(typed.trim())}`;
      }}
    >
      <div class="field">
        <label>
          Borrower's address
          <input
            value={typed}
            placeholder="0x…"
            spellcheck={false}
            onInput={(event) => {
              setTyped(event.currentTarget.value);
            }}
          />
        </label>
        <button type="submit">Look</button>
      </div>
      {wallet !== undefined && account?.toLowerCase() !== address.toLowerCase() && (
        <button type="button" class="quiet" onClick={() => void showOwn()}>
          Use my wallet's address
        </button>
      )}
    </form>
  );
}
