import { LabsError } from '../../base/errors.ts';
import { shellWord } from '../../base/shell-word.ts';
import { COURSES } from '../../labs/courses/registry.ts';
import { partsCalled } from '../../runner/config/names.ts';

/** @throws LabsError with the right command line, if the words of an unknown command mean `labs test`. */
export function suggestTestCommand([first = '', ...rest]: readonly string[]): void {
  const meant = argumentsMeant(first, rest);
  if (meant === undefined) return;
  throw new LabsError('unknown-name', `unknown command '${first}'`, {
    hint: `did you mean \`${['labs', 'test', ...meant.map(shellWord)].join(' ')}\`?`,
  });
}

function argumentsMeant(first: string, rest: readonly string[]): readonly string[] | undefined {
  if (first === 'run') return rest;
  if (first === 'watch') return [...rest, '--watch'];
  const [part = ''] = first.split('/');
  const namesTests = /^Test[A-Z]/.test(first) || COURSES.some((course) => partsCalled(course, part).length > 0);
  return namesTests ? [first, ...rest] : undefined;
}
