/** Computes once for each object, for as long as that lives. The object must never change. */
export function memoised<Key extends object, Value extends object | string>(compute: (key: Key) => Value) {
  const known = new WeakMap<Key, Value>();
  return (key: Key): Value => {
    const value = known.get(key) ?? compute(key);
    known.set(key, value);
    return value;
  };
}
