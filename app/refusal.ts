/** EIP-1193's, WalletConnect's four, and that of ethers. */
const CODES: readonly string[] = ["4001", "5000", "5001", "5002", "5003", "ACTION_REJECTED"];

const NO = "(rejected|denied|declined|refused|disapproved|cancell?ed)";
const BY_USER = new RegExp(
  `user[ _](has )?${NO}|${NO} by (the )?user|^((the )?(request|transaction|signature|action) (was )?)?${NO}\\W*$`,
  "i",
);
const BY_ANYBODY = /reject|denied|declin|refus|disapprov|cancel/i;

/** Where wallets and their libraries keep the error that they wrap. */
const WRAPPERS = ["cause", "error", "data", "originalError", "info"] as const;
const DEEPEST = 5;

/** The codes and messages of an error, and of all that it wraps. */
function listWords(error: unknown, depth = 0): string[] {
  if (typeof error === "string") return [error];
  if (typeof error !== "object" || error === null || depth > DEEPEST) return [];

  const fields = error as Readonly<Record<string, unknown>>;
  const own = [fields["code"], fields["message"]].filter(
    (field) => typeof field === "string" || typeof field === "number",
  );

  return [...own.map(String), ...WRAPPERS.flatMap((key) => listWords(fields[key], depth + 1))];
}

/** The first of these codes that an error has, or one that it wraps. */
export const findCode = (error: unknown, codes: readonly number[]): number | undefined =>
  codes.find((code) => listWords(error).includes(String(code)));

/** Whether the person at the wallet has said no. */
export const isRefusal = (error: unknown): boolean =>
  listWords(error).some((words) => CODES.includes(words) || BY_USER.test(words));

/** Whether somebody has said no, who may also be the wallet or its endpoint. Nothing else is asked for after that. */
export const mayBeRefusal = (error: unknown): boolean =>
  isRefusal(error) || listWords(error).some((words) => BY_ANYBODY.test(words));
