import type { FullExplanation } from '../../../src/failures/explain/explain-run.ts';

/** The waits of a hang, and the first three guesses without their line numbers. */
export function waitsOf({ explanation, waits, suspects }: FullExplanation): string {
  if (waits.length === 0) return '';
  const waiting = waits.map(({ node, text }) => `${explanation.run.name(node)} ${text}`);
  const guesses = suspects.slice(0, 3).map(({ file, text, note }) => `  ${file}: ${text}${note ? ` → ${note}` : ''}`);
  return [...waiting, ...guesses].join('\n');
}

/** The lines that take the place of guesses, each with its role. */
export function linesOfStall({ stall, code }: FullExplanation): string[] {
  return stall
    .flatMap((wait) => wait.lines)
    .map(({ role, note, ...line }) => `${role} ${code?.textOf(line)}${note ? ` → ${note}` : ''}`);
}
