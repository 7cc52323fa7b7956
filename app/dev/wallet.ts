import type { Provider } from "../transaction.ts";

/** Rejects with the sentence of `dev` where it refuses. */
export async function post<Answer>(path: string, body: object): Promise<Answer> {
  const response = await fetch(path, { method: "POST", body: JSON.stringify(body) }).catch(() => {
    throw new Error("The local system does not answer: it may have been stopped.");
  });

  const answer: unknown = await response.json();
  if (!response.ok) throw new Error((answer as { readonly error: string }).error);
  return answer as Answer;
}

interface Reply {
  readonly result?: unknown;
  readonly error?: { readonly code: number; readonly message: string };
}

const provider: Provider = {
  request: async (call) => {
    const { result, error } = await post<Reply>("/dev/wallet", call);
    if (error !== undefined) throw Object.assign(new Error(error.message), error);

    return result;
  },
};

/** Offers the funded account to the page as any wallet does (EIP-6963). */
export function announceWallet(): void {
  const detail = { info: { uuid: "breakwater-dev", name: "The funded test account" }, provider };
  const announce = (): void => {
    dispatchEvent(new CustomEvent("eip6963:announceProvider", { detail }));
  };

  addEventListener("eip6963:requestProvider", announce);
  announce();
}
