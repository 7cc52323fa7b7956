/** A browser may forbid storage. A reload then forgets what the page would have kept. */
function withStorage<Result>(use: (storage: Storage) => Result): Result | null {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}

export const recall = (key: string): string | null => withStorage((storage) => storage.getItem(key));

/** Null forgets. */
export function remember(key: string, value: string | null): void {
  withStorage((storage) => {
    if (value === null) storage.removeItem(key);
    else storage.setItem(key, value);
  });
}
