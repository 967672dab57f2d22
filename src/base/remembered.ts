/** A function that computes its value once for each key. */
export function remembered<Key, Value>(find: (key: Key) => Value): (key: Key) => Value {
  const values = new Map<Key, { value: Value }>();
  return (key) => {
    const found = values.get(key) ?? { value: find(key) };
    values.set(key, found);
    return found.value;
  };
}
