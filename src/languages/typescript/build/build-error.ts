import { resolve } from 'node:path';
import type { Location, Message, PartialMessage } from 'esbuild';
import { type ErrorPlace, LabsError } from '../../../base/errors.ts';
import { firstNames } from '../../../base/first-names.ts';
import { shownLine } from '../../../base/shown-text.ts';
import { showPlace } from '../../../runner/submission/stack-map.ts';
import { absentMember, nodeModuleCalled } from './node-imports.ts';

/** Advice on esbuild's own errors, by their message ids. */
const NOTES: Record<string, string> = {
  'unsupported-dynamic-import':
    'import() is not possible in a submission: use an import statement at the top of the file',
  'unsupported-require-call':
    'require() is not possible in a submission: use an import statement at the top of the file',
  'direct-eval': 'eval is not possible in a submission: there is no code but what is bundled',
};

/** Our words for esbuild's error or warning about an export that one of Node's modules lacks; undefined for other messages. */
export function asAbsentMember({ text }: Message): ReturnType<typeof absentMember> | undefined {
  const name = nodeModuleCalled(/matching export in "labs-import:([^"]+)"/.exec(text)?.[1] ?? '');
  return name && absentMember(name, /import "([^"]+)"/i.exec(text)?.[1] ?? '');
}

/** esbuild gives this error no id, and words it in terms of its own output format. */
function asTopLevelAwait({ text }: Message): ReturnType<typeof absentMember> | undefined {
  if (!/^Top-level await .*"iife"/.test(text)) return undefined;
  return { text: 'a lab’s modules cannot use await at their top level', advice: 'move it into an async function' };
}

/** Of many errors the first ones are shown. */
const ERRORS_MAX = 10;
/** A longer line is shown only around the error. */
const EXCERPT_CHARS_MAX = 120;

/** Marks the bundler's error about a file of the SDK that it cannot find. */
export const OUR_FILE = 'our-file';
export const UNOFFERED_PACKAGE = 'unoffered-package';

/** The error for the packages that a student has declared and the course lacks; undefined if there are none. It costs no points. */
export function unofferedPackages(errors: readonly Message[]): LabsError | undefined {
  const unoffered = errors.filter(({ detail }) => detail === UNOFFERED_PACKAGE);
  const names = new Set(unoffered.map(({ text }) => shownLine(text, 100)));
  if (names.size === 0) return undefined;
  const listed = firstNames([...names].sort(), ERRORS_MAX).join(', ');
  const others = [...new Set(unoffered.flatMap(({ notes }) => notes.map(({ text }) => text)))].sort();
  const [instead, added] =
    others.length === 0 ? ['', 'NAME'] : [`it has only ${others.join(', ')}; `, 'ALIAS@npm:NAME@VERSION'];
  return new LabsError(UNOFFERED_PACKAGE, `the code needs ${listed} from npm, which the course does not offer`, {
    hint: `${instead}the staff can run \`npm install --ignore-scripts ${added}\` in the folder that "packages" in their config names, and grade again`,
  });
}

/** The result with which a plugin of the bundler refuses a file or an import. */
export function refuse(text: string, note: string): { errors: PartialMessage[] } {
  return { errors: [{ text, notes: [{ text: note }] }] };
}

interface DescribedError {
  text: string;
  place?: ErrorPlace;
}

export function buildError(all: readonly DescribedError[]): LabsError {
  const errors = all.slice(0, ERRORS_MAX);
  return new LabsError('build-error', `the submission does not build\n\n${errors.map(({ text }) => text).join('\n')}`, {
    hint: 'fix the first error; the others may follow from it',
    places: errors.flatMap(({ place }) => place ?? []),
  });
}

/** An error as Go's compiler writes it, which editors understand, with its line and its notes. */
export function describeError(message: Message, root: string): DescribedError {
  const { id, location, notes } = message;
  const { text, advice } = asAbsentMember(message) ??
    asTopLevelAwait(message) ?? { text: message.text, advice: NOTES[id] };
  const at = (where: Location | null) => (where === null ? undefined : placeOf(where, root));
  const lineOf = (words: string, place?: ErrorPlace) => (place === undefined ? words : `${showPlace(place)}: ${words}`);
  const remarks = advice === undefined ? notes.map((note) => lineOf(note.text, at(note.location))) : [advice];
  const place = at(location);
  const details = [...(place && location ? excerptOf(location.lineText, place) : []), ...remarks];
  return {
    text: [lineOf(text, place), ...details].join('\n  '),
    ...(place && { place: { ...place, text } }),
  };
}

/** Undefined for a place in code that we have generated. */
function placeOf({ file, namespace, line, column, lineText }: Location, root: string): ErrorPlace | undefined {
  if (file === 'labs-glue.js' || !['', 'file'].includes(namespace)) return undefined;
  // esbuild counts bytes from 0, and editors count characters from 1.
  return { file: resolve(root, file), line, column: Buffer.from(lineText).subarray(0, column).toString().length + 1 };
}

function excerptOf(lineText: string, { line, column }: ErrorPlace): string[] {
  const start = column > EXCERPT_CHARS_MAX ? column - EXCERPT_CHARS_MAX / 2 : 0;
  const shown = lineText
    .slice(start, start + EXCERPT_CHARS_MAX)
    .replace(/\n.*/s, '')
    .replaceAll('\t', ' ');
  return [`${line} │ ${shown}`, `${' '.repeat(`${line}`.length)} ╵ ${'^'.padStart(column - start)}`];
}
