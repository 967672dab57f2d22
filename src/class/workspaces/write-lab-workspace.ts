import { appendFileSync, cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { labsCommand } from '../../base/labs-command.ts';
import { packagePath } from '../../base/package-path.ts';
import { realPath } from '../../base/paths.ts';
import { shellWord } from '../../base/shell-word.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { type Course, testsOf } from '../../labs/courses/course.ts';
import { findCourse } from '../../labs/courses/registry.ts';
import { solvedMark } from '../../round/plan/scenarios/solved-mark.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { languagesOf } from '../../runner/submission/languages.ts';
import type { Language } from '../../sdk/lab.ts';
import type { OnTrial } from '../trials/try-solution.ts';
import { addLabs, type GivenLab, NEW_CONFIG, withKeys } from './add-labs.ts';
import { checkBeforeHandout } from './check-before-handout.ts';
import { placeWorkspace, requireRoom } from './place-workspace.ts';
import { copyPublicFiles } from './public-files.ts';
import { findStudentWorkspace, refuseStaffFiles, type StudentWorkspace } from './student-workspace.ts';
import { copyTemplate, writeTestFile } from './workspace-files.ts';
import { courseToWrite, draftWorkspace } from './write-workspace.ts';

const ONLY_FOR_TYPESCRIPT = ['package.json', 'tsconfig.json', 'vitest.config.js'];

export interface LabOptions {
  /** The staff's config; absent: the nearest one that names a lab. */
  configPath?: string | undefined;
  /** True for Go; otherwise a new workspace has the first language of the first lab. */
  isGo?: boolean | undefined;
  /** The year of our labs, if the workspace has these, too. */
  course?: string | undefined;
  onTrial: OnTrial;
}

/**
 * Writes a student's workspace for a lecturer's labs, or adds them to an existing one, and returns the next steps.
 *
 * @throws LabsError if the folder has other code, or if a lab is incomplete, would reveal a secret, or fails its solution.
 */
export async function writeLabWorkspace(
  folder: string,
  labFolders: readonly string[],
  options: LabOptions,
): Promise<string> {
  const existing = findStudentWorkspace(folder);
  if (existing) requireSameKind(existing, options);
  else requireRoom(folder);
  if (!existing && options.course !== undefined) courseToWrite(options);
  const staged = temporaryFolder('labs-init-');
  const copied = new Map<string, string[]>();
  for (const lab of labFolders) copied.set(realPath(lab), await copyPublicFiles(staged, lab));
  const labs: GivenLab[] = [];
  for (const [lab, publicFiles] of copied) {
    if (existing) refuseStaffFiles(lab, existing.folder);
    const { given: files, elsewhere } = await checkBeforeHandout(lab, options, existing?.folder);
    const declared = known(files[0]?.lab, 'definition of the lab');
    labs.push({ folder: lab, declared, publicFiles, elsewhere, solvedMark: solvedMark(files) });
  }
  const { course, told, added } = await (existing
    ? addLabs(existing, labs, staged)
    : writeNew(folder, labs, staged, options));
  const steps = [
    ...(folder === '.' ? [] : [`  cd ${shellWord(folder)}`]),
    `  ${labsCommand(folder)} test ${firstPart(course, [...added, ...labs])}`,
  ];
  return [...told, '', ...steps, ''].join('\n');
}

function requireSameKind({ language, course }: StudentWorkspace, options: LabOptions): void {
  const hint = 'leave out that option, or name a new folder';
  if (options.isGo && language !== 'go')
    throw new LabsError('bad-option', '--go does not fit this workspace, which is in TypeScript', { hint });
  if (options.course === undefined || (course && findCourse(course).id === findCourse(options.course).id)) return;
  const has = course === undefined ? 'none of our labs' : `the labs of ${course}`;
  throw new LabsError('bad-option', `--course ${options.course} does not fit this workspace, which has ${has}`, {
    hint,
  });
}

async function writeNew(folder: string, labs: readonly GivenLab[], staged: string, options: LabOptions) {
  const [usual] = languagesOf(known(labs[0], 'lab').declared);
  const language = options.isGo ? 'go' : known(usual, 'language of the lab');
  const ours = options.course === undefined ? undefined : courseToWrite({ ...options, isGo: language === 'go' });
  const draft = draftWithoutLabs(language, ours);
  mkdirSync(join(draft, '.labs'));
  const workspace = { ...known(findStudentWorkspace(draft), 'workspace in the draft'), language, course: ours?.id };
  const { course } = await addLabs(workspace, labs, staged);
  const first = firstPart(course, labs);
  const config = join(draft, CONFIG_NAME);
  writeFileSync(config, withKeys(readFileSync(config, 'utf8'), { ci: { parts: [ours ? 'raft/election' : first] } }));
  const names = labs.map((lab) => basename(lab.folder));
  const pages = names.map((name) => `[${name}/instructions.md](${name}/instructions.md)`).join(', ');
  const readme = join(draft, 'README.md');
  if (ours) appendFileSync(readme, `\n## Further labs\n\nYour course adds labs of its own: ${pages}.\n`);
  else {
    const template = packagePath('templates', language === 'go' ? 'lab-go/README.md' : 'lab-workspace.md');
    writeFileSync(readme, readFileSync(template, 'utf8').replace('{{pages}}', pages).replaceAll('{{part}}', first));
  }
  const kept = placeWorkspace(draft, folder);
  const contents = `instructions, stubs, the public tests, ${language === 'go' ? '' : 'types, '}config and a CI workflow`;
  return { course, added: labs, told: [`Wrote a workspace to ${folder}: ${contents}.`, ...kept] };
}

function draftWithoutLabs(language: Language, course: Course | undefined): string {
  if (course && language === 'typescript') return draftWorkspace(course, false);
  const draft = temporaryFolder('labs-init-');
  copyTemplate('workspace', draft);
  for (const name of readdirSync(draft))
    if (name.endsWith('.ts') || (language === 'go' && ONLY_FOR_TYPESCRIPT.includes(name))) rmSync(join(draft, name));
  writeFileSync(join(draft, CONFIG_NAME), NEW_CONFIG);
  if (language === 'typescript') writeTestFile(draft, { parts: [] });
  if (course) cpSync(draftWorkspace(course, true), draft, { recursive: true });
  return draft;
}

/** The first part with tests, of the first of these labs. */
function firstPart(course: Course, [lab]: readonly GivenLab[]): string {
  const parts = course.parts.filter(({ name }) => name.startsWith(`${lab?.declared.name}/`));
  return (parts.find(({ id }) => testsOf(course, id).length > 0) ?? parts[0])?.id ?? '';
}
