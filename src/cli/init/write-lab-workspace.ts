import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { filesBelow } from '../../base/files-below.ts';
import { packagePath } from '../../base/package-path.ts';
import { realPath, shownPath } from '../../base/paths.ts';
import { printNotes } from '../../base/print-notes.ts';
import { shellWord } from '../../base/shell-word.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { CONFIG_NAME } from '../../config/config-name.ts';
import { testsOf } from '../../labs/courses/course.ts';
import { SOLVED_MARK, solvedMark } from '../../plan/scenarios/solved-mark.ts';
import { openWorkspace } from '../../plan/workspace.ts';
import type { Language } from '../../sdk/lab.ts';
import { folderFor, languagesOf, requireLanguage } from '../../submission/languages.ts';
import { labsCommand } from '../labs-command.ts';
import { addGoDeclarations, requireSameModule } from './add-go-module.ts';
import { checkBeforeHandout } from './check-before-handout.ts';
import { picturesOf } from './pictures-of.ts';
import { placeWorkspace, requireRoom } from './place-workspace.ts';
import { addLabTypes, addTool, copyTemplate, writeTestFile } from './workspace-files.ts';

const ONLY_FOR_TYPESCRIPT = ['package.json', 'tsconfig.json', 'vitest.config.js'];
const FOR_STAFF = /(^|\/)(solution\/|(bugs\.json|hidden\.ts)$)/i;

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

/**
 * Writes a student's workspace for a lecturer's labs, and returns the next steps.
 *
 * @param configPath the staff's config; absent: the nearest one that names a lab.
 * @param isGo true for Go; otherwise the workspace has the first language of the first lab.
 * @throws LabsError if the folder has code already, or if a lab is incomplete, would reveal a secret, or fails its solution.
 */
export async function writeLabWorkspace(
  folder: string,
  labFolders: readonly string[],
  { configPath, isGo = false }: { configPath?: string | undefined; isGo?: boolean | undefined } = {},
): Promise<string> {
  requireRoom(folder);
  const draft = temporaryFolder('labs-init-');
  const writeConfig = (keys: object): void =>
    writeFileSync(join(draft, CONFIG_NAME), `${JSON.stringify({ version: 1, submission: '.', ...keys }, null, 2)}\n`);
  copyTemplate('workspace', draft);
  for (const name of readdirSync(draft)) if (name.endsWith('.ts')) rmSync(join(draft, name));
  let language: Language | undefined = isGo ? 'go' : undefined;
  const labs: string[] = [];
  for (const lab of labFolders) labs.push(await addLab(draft, lab));
  for (const lab of labFolders.map(realPath)) {
    const files = await checkBeforeHandout(lab, configPath);
    const declared = known(files[0]?.lab, 'definition of the lab');
    language ??= known(languagesOf(declared)[0], 'language of the lab');
    requireLanguage({ name: declared.name, languages: languagesOf(declared) }, language);
    addStubs(draft, lab, language);
    const mark = solvedMark(files);
    if (mark !== undefined) writeFileSync(join(draft, basename(lab), SOLVED_MARK), mark);
  }
  writeConfig({ labs });
  // This also shows that the labs load without the staff's files.
  const { course } = openWorkspace({ cwd: draft }).config;
  const first = (course.parts.find(({ id }) => testsOf(course, id).length > 0) ?? course.parts[0])?.id ?? '';
  writeConfig({ labs, ci: { parts: [first] } });
  const pages = labs.map((name) => `[${name}/instructions.md](${name}/instructions.md)`).join(', ');
  const readme = readFileSync(
    packagePath('templates', language === 'go' ? 'lab-go/README.md' : 'lab-workspace.md'),
    'utf8',
  );
  writeFileSync(join(draft, 'README.md'), readme.replace('{{pages}}', pages).replaceAll('{{part}}', first));
  if (language === 'go') {
    for (const name of ONLY_FOR_TYPESCRIPT) rmSync(join(draft, name));
    addGoDeclarations(draft);
  } else {
    writeTestFile(draft, course);
    addLabTypes(draft);
  }
  addTool(draft, { isForClass: true });
  const kept = placeWorkspace(draft, folder);
  const contents = `instructions, stubs, the public tests, ${language === 'go' ? '' : 'types, '}config and a CI workflow`;
  const steps = [`  cd ${shellWord(folder)}`, `  ${labsCommand(folder)} test ${first}`];
  return [`Wrote a workspace to ${folder}: ${contents}.`, ...kept, '', ...steps, ''].join('\n');
}

/** Copies what students get of a lab, and returns the name of its folder. */
async function addLab(draft: string, given: string): Promise<string> {
  const missing = ['lab.ts', 'instructions.md'].find((name) => !existsSync(join(given, name)));
  if (missing !== undefined) {
    throw new LabsError('bad-option', `--lab expects the folder of a lab, but there is no ${join(given, missing)}`, {
      hint: 'a lab has lab.ts, instructions.md and stubs: see `labs help own-lab`',
    });
  }
  const lab = realPath(given);
  const top = dirname(lab);
  const copy = (path: string, { need, hint }: { need: string; hint: string }): void => {
    const name = relative(top, path).replaceAll(sep, '/');
    // A link may have a harmless name.
    const isForStaff = [name, relative(top, realPath(path)).replaceAll(sep, '/')].some((each) => FOR_STAFF.test(each));
    if (isForStaff || name.startsWith('../')) {
      const reason = isForStaff ? 'students must not get' : `lies outside of ${top}`;
      throw new LabsError('bad-option', `${need} ${shownPath(path)}, which ${reason}`, { hint });
    }
    cpSync(path, join(draft, name), { dereference: true });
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
  return basename(lab);
}

function addStubs(draft: string, lab: string, language: Language): void {
  const stubsOf = (folder: string): string => join(folderFor(folder, language), 'stubs');
  const stubs = stubsOf(lab);
  if (!existsSync(stubs)) {
    throw new LabsError('bad-option', `--lab expects the folder of a lab, but there is no ${shownPath(stubs)}`, {
      hint: 'a lab has lab.ts, instructions.md and stubs: see `labs help own-lab`',
    });
  }
  if (language === 'go') requireSameModule(stubs, draft);
  // The second copy tells `labs` which code is still a stub.
  for (const name of filesBelow(stubs))
    for (const to of [draft, stubsOf(join(draft, basename(lab)))]) cpSync(join(stubs, name), join(to, name));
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
