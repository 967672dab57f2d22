import { shellWord } from '../../base/shell-word.ts';
import { packageWord } from '../../submission/go/go-test/package-word.ts';

/** The command that runs the tests of a folder. */
export function goTestLine(folder: string, flags: readonly string[] = []): string {
  const word = packageWord(folder);
  return ['labs go test', ...[...(word === '.' ? [] : [word]), ...flags].map(shellWord)].join(' ');
}
