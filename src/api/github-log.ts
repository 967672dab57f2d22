import type { Frame } from './messages.ts';

function isOnGithub(): boolean {
  return process.env.GITHUB_ACTIONS === 'true';
}

/**
 * A text in which GitHub Actions finds no command, in today's form or the old one. Vitest prints the text later, so it cannot
 * stand between the marks that `labs ci` uses.
 */
export function withoutCommands(text: string): string {
  return isOnGithub() ? text.replace(/^([\s\x85]*):(?=:)/gm, '$1: ').replaceAll('##[', '## [') : text;
}

/** Vitest annotates only the files that it has loaded, and the labs' code is not among them. */
export function annotate(message: string, place: Frame | undefined): void {
  if (!isOnGithub()) return;
  const where = place && `,file=${escaped(place.file, /[%\r\n:,]/g)},line=${place.line},col=${place.column}`;
  process.stderr.write(`\n::error title=labs${where ?? ''}::${escaped(message, /[%\r\n]/g)}\n`);
}

function escaped(text: string, special: RegExp): string {
  return text.replace(special, encodeURIComponent);
}
