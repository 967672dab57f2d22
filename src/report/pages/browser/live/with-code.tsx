/** A sentence of the terminal for a page. What stands between backticks becomes code. */
export function WithCode({ text }: { text: string }) {
  return text.split(/`([^`]+)`/).map((piece, place) => (place % 2 === 0 ? piece : <code key={place}>{piece}</code>));
}
