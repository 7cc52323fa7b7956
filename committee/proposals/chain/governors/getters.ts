// What the web app asks a governor and its token about an account. A page's first load has no library for the ABI, so
// these are selectors of functions that take words alone. The first of a list that answers counts.

/** Of the token, with an account: `getVotes`, and Compound's `getCurrentVotes`. */
export const VOTES_NOW = ["0x9ab24eb0", "0xb4b5ea57"] as const;

/** Of the token, with an account and a time: Compound's `getPriorVotes`, and `getPastVotes`. */
export const VOTES_THEN = ["0x782d6fe1", "0x3a46b1a8"] as const;

/** Governor Bravo's `getReceipt`, with a proposal and an account. Its words say whether and how the account has voted. */
export const RECEIPT = "0xe23a9a52";

/** Of the governor, with a proposal and an account: `hasVoted`, and the receipt. */
export const HAS_VOTED = ["0x43859632", RECEIPT] as const;
