/** A value as one line for `readline`. Node also ends a line at the separators of Unicode, which JSON leaves as they are. */
export function asJsonLine(value: unknown): string {
  return `${JSON.stringify(value).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029')}\n`;
}
