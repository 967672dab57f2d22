import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { readSource } from '../../../runner/submission/glomers/find-programs.ts';

/** Until 2020, the coordinator was the master. */
const MAINS = ['mrcoordinator.go', 'mrmaster.go', 'mrworker.go'];

/** The fingerprints of these files in MIT's handouts. */
const HANDOUTS = new Set([
  '8ca8230351ca', // the master of 2020
  'e64c311660f6', // the coordinator until 2025
  'bda58e152e9c', // the worker until 2025
  '571fc0287565', // the coordinator of 2026
  '5bd03f8e1c3d', // the worker of 2026
]);

const STRING_OR_COMMENT = /"(?:\\.|[^"\\\n])*"|`[^`]*`|\/\/.*|\/\*[\s\S]*?\*\//g;
const IMPORTS = /^import\b[ \t]*(\([^)]*\)|.*)/gm;

/** The paths of the main programs of MapReduce that are not MIT's. Either the student or another course has changed them. */
export function unknownMains(root: string): string[] {
  return MAINS.map((name) => join(root, 'main', name)).filter((path) => {
    const text = readSource(path);
    return text !== '' && !HANDOUTS.has(fingerprintOf(text));
  });
}

/** Leaves out the comments, strings, layout and imports, which differ between copies of one handout. */
function fingerprintOf(source: string): string {
  const code = source.replaceAll(STRING_OR_COMMENT, '');
  return createHash('sha256').update(code.replaceAll(IMPORTS, '').replaceAll(/\s/g, '')).digest('hex').slice(0, 12);
}
