/** The names, or the first `max` of them and a last item that counts the others. */
export function firstNames(names: readonly string[], max: number = 5): string[] {
  return names.length <= max ? [...names] : [...names.slice(0, max), `and ${names.length - max} more`];
}

/** The same as one text, with commas. */
export function listNames(names: readonly string[], max?: number): string {
  return firstNames(names, max).join(', ');
}

export function listIds(items: readonly { id: string }[], max?: number): string {
  const ids = items.map(({ id }) => id);
  return listNames(ids, max);
}
