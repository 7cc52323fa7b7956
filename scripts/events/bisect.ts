/** The first block at which something holds that holds at `head` and, once it does, for good. It takes old state. */
export async function findFirstBlockWhere(
  holdsAt: (block: bigint) => Promise<boolean>,
  head: bigint,
): Promise<bigint> {
  let without = -1n;
  let within = head;

  while (within - without > 1n) {
    const middle = (without + within) / 2n;
    if (await holdsAt(middle)) within = middle;
    else without = middle;
  }

  return within;
}
