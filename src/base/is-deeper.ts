/** Tells whether a value has more than `depth` lists or objects inside each other. */
export function isDeeper(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const items = Array.isArray(value) ? value : Object.values(value);
  return depth === 0 || items.some((item) => typeof item === 'object' && isDeeper(item, depth - 1));
}
