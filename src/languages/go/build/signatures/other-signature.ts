import { basename } from 'node:path';
import { LabsError } from '../../../../base/errors.ts';
import { shownLine } from '../../../../base/shown-text.ts';
import { showPlace } from '../../../../runner/submission/stack-map.ts';
import { type Difference, differencesIn, isNamedIn } from './differences.ts';
import type { CalledPackage } from './tester-calls.ts';

/** The hand-outs that `labs test` has tests for, in words. */
export const KNOWN_HAND_OUTS = 'MIT’s handouts of 2020 to 2026';

const SIGNATURE_CHARS_MAX = 300;

/**
 * The error for code that compiles by itself, but not with our part of the tester. The student may have changed the
 * hand-out, or may have another one, so the message blames nobody.
 *
 * @param own the folder of the lab's package.
 * @param errors of the compiler. They are about files that the student cannot see, so a signature takes their place.
 */
export function otherSignature(own: string, packages: readonly CalledPackage[], errors: readonly string[]): LabsError {
  const all = differencesIn(packages);
  const named = all.filter((difference) => isNamedIn(errors.join('\n'), difference));
  const shown = named.length > 0 ? named : all.filter(({ part }) => part !== 'other');
  const folder = shown[0]?.folder ?? own;
  const told = shown.filter((each) => each.folder === folder);
  const lines = told.length > 0 ? told.flatMap(linesOf) : errors;
  return new LabsError(
    'missing-function',
    `the package '${basename(folder)}' differs from ${KNOWN_HAND_OUTS}:${lines.map((line) => `\n  ${line}`).join('')}`,
    {
      hint: `if your handout is newer than labs, or from another course, run its own tests: \`labs test --course handout ${basename(own)}\`. If you have changed a name, a parameter or a result yourself, change it back`,
      places: told.flatMap(({ found }) =>
        found === undefined ? [] : { file: found.file, line: found.line, column: 1 },
      ),
    },
  );
}

function linesOf({ expected, found }: Difference): string[] {
  const missing = `no ${expected.receiver === '' ? 'function' : 'method'} ${expected.name}`;
  return [
    `expected  ${expected.text}`,
    `found     ${found === undefined ? missing : shownLine(found.text, SIGNATURE_CHARS_MAX)}`,
    ...(found === undefined ? [] : [`at        ${showPlace(found)}`]),
  ];
}
