/** A function that computes its value once for each key. */
export function remembered<Key, Value>(find: (key: Key) => Value): (key: Key) => Value {
  const values = new Map<Key, Value>();
  return (key) => {
    if (!values.has(key)) values.set(key, find(key));
    return values.get(key) as Value;
  };
}
