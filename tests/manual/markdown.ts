/** The first line of a page that `npm run manual` writes. */
const GENERATED = '<!-- Generated from the code by `npm run manual`. Do not edit. -->';

/** A table of Markdown. Outside code spans, `<` would begin a tag. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const cell = (text: string) =>
    text.replaceAll('|', '\\|').replaceAll(/`[^`]*`|</g, (found) => (found === '<' ? '&lt;' : found));
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.map(cell).join(' | ')} |`).join('\n');
}

/** A generated page with these paragraphs. */
export function page(...paragraphs: readonly string[]): string {
  return `${[GENERATED, ...paragraphs].join('\n\n')}\n`;
}
