import type { CodeMap } from '../../../harness/nodes/go/hooks/code-map.ts';

/** `rf.mu`, `*p`, `rf.nextIndex[peer]` */
const NAME = String.raw`\*?[A-Za-z_]\w*(?:\.\w+|\[[^\]]*\])*`;
const LINE_CHARS_MAX = 400;

/** Statements that write to a variable, and calls that do. */
const WRITTEN = [
  String.raw`(?:^|[{;]|\bif|\bfor|\bcase)\s*(${NAME}(?:, ${NAME})*)\s*(?:\+\+|--|[-+*/%|&^]?=(?!=))`,
  String.raw`\b(?:delete|copy|close|clear|sort\.\w+|slices\.Sort\w*)\((${NAME})`,
  String.raw`\batomic\.\w+\(&(${NAME})`,
  String.raw`\.Call\(.*, &?(${NAME})\)`,
  String.raw`(${NAME})\.(?:Intn|Int31n?|Int63n?|Float64)\(`,
  String.raw`&(${NAME})\)`,
].map((source) => new RegExp(source));
/** `src/sdk/go/prepare/holds.go` */
const SITE = /(?<!defer )labsnode\.At\("([^"]*)"\)/;
const DECLARED = /^func\s+(?:\([^()]*\)\s*)?([^\s([]+)/;
const LOCKED = new RegExp(String.raw`(?<![\w.\]])(${NAME})\.(?:Try)?R?Lock\(\)`);

/**
 * The names that the student's lines give to what they write and to what they lock. A report needs them for local
 * variables, which have no names in the module.
 *
 * @param files import path → the text that was compiled.
 */
export function sourceNames(files: ReadonlyMap<string, string>): CodeMap['names'] {
  const names = {
    written: {} as Record<string, string>,
    locked: {} as Record<string, string>,
    declared: {} as Record<string, string>,
    held: {} as Record<string, string>,
  };
  for (const [file, text] of files) {
    for (const [index, whole] of text.split('\n').entries()) {
      const line = whole.slice(0, LINE_CHARS_MAX).replace(/\/\/.*/, '');
      const written = WRITTEN.map((pattern) => pattern.exec(line)?.[1]).find((name) => name !== undefined);
      const locked = LOCKED.exec(line)?.[1];
      const declared = DECLARED.exec(line)?.[1];
      const held = SITE.exec(line)?.[1] ?? (/\bfunc\b.*\{\s*$/.test(line) ? '' : undefined);
      if (held !== undefined) names.held[`${file}:${index + 1}`] = held;
      if (declared !== undefined) names.declared[`${file}:${index + 1}`] = declared;
      if (written !== undefined) names.written[`${file}:${index + 1}`] = written;
      if (locked !== undefined) names.locked[`${file}:${index + 1}`] = locked;
    }
  }
  return names;
}
