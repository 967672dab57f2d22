import { groupBy } from '../../base/group-by.ts';
import type { OwnCode } from './code-of-run.ts';

export interface FileCoverage {
  file: string;
  lines: readonly string[];
  /** The lines with statements, in order → have all statements of the line run? */
  reached: ReadonlyMap<number, boolean>;
}

/** Lines that follow each other, apart from those without statements. */
export interface Stretch {
  firstLine: number;
  lastLine: number;
}

/** Joins the code of several programs: a line is reached if one of them has reached it. */
export function coverageOf(codes: readonly OwnCode[]): FileCoverage[] {
  const files = new Map<string, { text: string; reached: Map<number, boolean> }>();
  for (const { sources, statements } of codes) {
    for (const [file, own] of groupBy(statements, (statement) => statement.file)) {
      const known = files.get(file) ?? { text: sources[file] ?? '', reached: new Map<number, boolean>() };
      files.set(file, known);
      for (const [line, inLine] of groupBy(own, (statement) => statement.line)) {
        known.reached.set(line, known.reached.get(line) === true || inLine.every(({ isReached }) => isReached));
      }
    }
  }
  return [...files]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([file, { text, reached }]) => ({
      file,
      lines: text.split(/\r?\n/),
      reached: new Map([...reached].sort(([a], [b]) => a - b)),
    }));
}

export function countReached({ reached }: FileCoverage): number {
  return [...reached.values()].filter(Boolean).length;
}

/** The lines that nothing has reached. A line that begins at the margin begins another function, and another stretch. */
export function unreachedIn({ reached, lines }: FileCoverage): Stretch[] {
  const stretches: Stretch[] = [];
  let open: Stretch | undefined;
  for (const [line, isReached] of reached) {
    if (isReached || lines.slice(open?.lastLine ?? line, line).some((text) => /^\S/.test(text))) open = undefined;
    if (isReached) continue;
    if (open === undefined) stretches.push((open = { firstLine: line, lastLine: line }));
    open.lastLine = line;
  }
  return stretches;
}

/** @param pathOf the path by which an editor finds a file. @see geninfo(1) of lcov */
export function asLcov(files: readonly FileCoverage[], pathOf: (file: string) => string): string {
  const records = files.map((each) => [
    `SF:${pathOf(each.file)}`,
    ...[...each.reached].map(([line, isReached]) => `DA:${line},${Number(isReached)}`),
    `LF:${each.reached.size}`,
    `LH:${countReached(each)}`,
    'end_of_record',
  ]);
  return `${records.flat().join('\n')}\n`;
}

/** Each line is a block with one statement. @param pathOf as for {@link asLcov}. @see Go's cmd/cover */
export function asCoverProfile(files: readonly FileCoverage[], pathOf: (file: string) => string): string {
  const blocks = files.flatMap(({ file, lines, reached }) =>
    [...reached].map(([line, isReached]) => {
      const text = lines[line - 1] ?? '';
      const [first, end] = [text.length - text.trimStart().length + 1, new TextEncoder().encode(text).length + 1];
      return `${pathOf(file)}:${line}.${first},${line}.${end} 1 ${Number(isReached)}`;
    }),
  );
  return `${['mode: set', ...blocks].join('\n')}\n`;
}
