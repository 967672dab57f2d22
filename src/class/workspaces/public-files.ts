// The files of a lecturer's lab that students get, apart from its stubs.

import { cpSync, existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { LabsError } from '../../base/errors.ts';
import { realPath, shownPath } from '../../base/paths.ts';
import { printNotes } from '../../base/print-notes.ts';
import { SOLVED_MARK } from '../../round/plan/scenarios/solved-mark.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import { picturesOf } from './pictures-of.ts';

export const FOR_STAFF = /(^|\/)(solution\/|(bugs\.json|hidden\.ts)$)/i;

/** The bundler passes over imports of types, but the student's editor needs those files, too. */
const WITH_TYPES: Plugin = {
  name: 'labs-imports-of-types',
  setup({ onLoad }) {
    onLoad({ filter: /\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll(
        /^(?:im|ex)port\s[^;'"]*?\bfrom\s*(['"]\..*?['"])/gm,
        'import $1;$&',
      ),
      loader: 'ts',
    }));
  },
};

/** Copies what students get of a lab, and returns the paths of the originals. */
export async function copyPublicFiles(draft: string, given: string): Promise<string[]> {
  const missing = ['lab.ts', 'instructions.md'].find((name) => !existsSync(join(given, name)));
  if (missing !== undefined) {
    throw new LabsError('bad-option', `--lab expects the folder of a lab, but there is no ${join(given, missing)}`, {
      hint: 'a lab has lab.ts, instructions.md and stubs: see `labs help own-lab`',
    });
  }
  const lab = realPath(given);
  const top = dirname(lab);
  const copied: string[] = [];
  const copy = (path: string, { need, hint }: { need: string; hint: string }): void => {
    const name = relative(top, path).replaceAll(sep, '/');
    // A link may have a harmless name.
    const isForStaff = [name, relative(top, realPath(path)).replaceAll(sep, '/')].some((each) => FOR_STAFF.test(each));
    if (isForStaff || name.startsWith('../')) {
      const reason = isForStaff ? 'students must not get' : `lies outside of ${top}`;
      throw new LabsError('bad-option', `${need} ${shownPath(path)}, which ${reason}`, { hint });
    }
    cpSync(path, join(draft, name), { dereference: true });
    copied.push(path);
  };
  const ofImports = {
    need: `${join(given, 'lab.ts')} imports`,
    hint: 'students get lab.ts with all of its imports: move what it needs into a file beside it',
  };
  for (const path of await filesOf(lab)) copy(path, ofImports);
  const ofPage = {
    need: `${join(given, 'instructions.md')} needs`,
    hint: 'students get the instructions with their pictures: keep these in the lab’s folder, apart from the solution',
  };
  const page = join(lab, 'instructions.md');
  const pictures = picturesOf(page);
  for (const path of [page, ...pictures.filter(existsSync)]) copy(path, ofPage);
  const lost = pictures.filter((path) => !existsSync(path));
  printNotes(
    'warning',
    lost.map((path) => `${ofPage.need} ${shownPath(path)}, but there is no such file`),
  );
  return copied;
}

/** The paths of these files in a workspace's copy of a lab, as far as they can be told after a student's edits. */
export async function publicFilesIn(lab: string): Promise<string[]> {
  const page = join(lab, 'instructions.md');
  const imported = await filesOf(lab).catch(() => []);
  return [join(lab, 'lab.ts'), join(lab, SOLVED_MARK), page, ...(orNothing(() => picturesOf(page)) ?? []), ...imported];
}

/** The real paths of `lab.ts` and of all files that it imports. */
async function filesOf(lab: string): Promise<string[]> {
  const { metafile } = await build({
    absWorkingDir: lab,
    entryPoints: ['./lab.ts'],
    bundle: true,
    packages: 'external',
    tsconfigRaw: {},
    write: false,
    metafile: true,
    logLevel: 'silent',
    plugins: [WITH_TYPES],
  }).catch((cause: Error) => {
    throw new LabsError('bad-scenario', `cannot load ${shownPath(join(lab, 'lab.ts'))}: ${cause.message}`, {
      hint: '`labs list` shows the mistake',
      cause,
    });
  });
  return Object.keys(metafile.inputs).map((input) => resolve(lab, input));
}
