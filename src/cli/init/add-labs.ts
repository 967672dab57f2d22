import { cpSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { applyEdits, modify } from 'jsonc-parser';
import { LabsError } from '../../base/errors.ts';
import { filesBelow } from '../../base/files-below.ts';
import { isOutside, shownPath } from '../../base/paths.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { CONFIG_NAME } from '../../config/config-name.ts';
import type { Course } from '../../labs/courses/course.ts';
import { openConfig } from '../../plan/open-config.ts';
import { SOLVED_MARK } from '../../plan/scenarios/solved-mark.ts';
import { entryCalled } from '../../submission/lab-entries.ts';
import { languagesOf, requireLanguage } from '../../submission/languages.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';
import { addGoDeclarations, requireSameModule } from './add-go-module.ts';
import { publicFilesIn } from './public-files.ts';
import { checkStubs, isSameFile, isTaken, stubsOf, stubsToAdd } from './stubs-to-add.ts';
import { ourLabsIn, type StudentWorkspace } from './student-workspace.ts';
import { addSdk, addSuites, addTool, excludeStubs, findLabTypes } from './workspace-files.ts';

/** A lab that has been checked. */
export interface GivenLab {
  /** Its real path. */
  folder: string;
  declared: DeclaredLab;
  solvedMark: string | undefined;
}

export interface AddedLabs {
  /** With all labs of the workspace. */
  course: Course;
  /** Sentences for the user. */
  told: string[];
  /** The labs that the workspace has not had before. */
  added: GivenLab[];
}

const TOOL = '.labs/labs.tgz';

/**
 * Adds labs to a workspace, or renews them. Only files that `labs init` has written are replaced, and never a stub.
 *
 * @param staged a temporary folder with the labs' public files.
 * @throws LabsError if a lab does not fit the workspace, or a file of the student is in the way. Nothing has changed then.
 */
export async function addLabs(
  workspace: StudentWorkspace,
  labs: readonly GivenLab[],
  staged: string,
): Promise<AddedLabs> {
  const { folder, codeFolder, language } = workspace;
  const present = workspace.labs.map((lab) => resolve(folder, lab));
  const placeOf = (lab: GivenLab): string => join(folder, basename(lab.folder));
  const isNew = (lab: GivenLab): boolean => !present.includes(placeOf(lab));
  const untouched = present.filter((place) => !labs.some((lab) => placeOf(lab) === place));
  for (const lab of labs) {
    const others = [...untouched, ...labs.flatMap((other) => (other === lab ? [] : other.folder))];
    stageStubs(lab, others, workspace, staged);
  }
  const names = [...workspace.labs, ...labs.filter(isNew).map((lab) => basename(lab.folder))];
  const course = loadTogether(
    names.map((name) => (untouched.includes(resolve(folder, name)) ? resolve(folder, name) : name)),
    workspace,
    staged,
  );
  const inCode = relative(folder, codeFolder);
  if (language === 'go') addGoDeclarations(join(staged, inCode), workspace.labTree);
  else addSdk(staged);
  if (existsSync(join(folder, '.labs')))
    addTool(staged, { isForClass: true, isForGradedCourse: workspace.course !== undefined });
  const changed = filesBelow(staged).filter((way) => !isSameFile(join(staged, way), join(folder, way)));
  await requireOurs(changed, workspace);

  const told = labs.map((lab) => {
    const name = basename(lab.folder);
    if (isNew(lab)) return `Added the lab ${name}: start with ${name}/instructions.md.`;
    const isRenewed = changed.some((way) => way.startsWith(`${name}/`));
    return isRenewed ? `Renewed the tests and the instructions of ${name}.` : `The lab ${name} is up to date.`;
  });
  for (const lab of labs) {
    const [stubs, copy] = [stubsOf(lab.folder, language), stubsOf(placeOf(lab), language)];
    const { absent, kept } = stubsToAdd(stubs, isNew(lab) ? undefined : copy, workspace);
    for (const way of absent) cpSync(join(stubs, way), join(codeFolder, way), { dereference: true });
    for (const way of kept)
      told.push(
        `Your ${join(inCode, way)} is unchanged: compare it with the new stub ${relative(folder, join(copy, way))}.`,
      );
    if (lab.solvedMark === undefined) rmSync(join(placeOf(lab), SOLVED_MARK), { force: true });
  }
  for (const way of changed) {
    // A link is replaced, and not followed.
    rmSync(join(folder, way), { force: true });
    cpSync(join(staged, way), join(folder, way));
  }
  if (changed.includes(TOOL) && existsSync(join(folder, 'package-lock.json')))
    told.push(`${TOOL} has changed, so run \`npm install --save-dev ./${TOOL}\`.`);
  if (labs.some(isNew)) nameInConfig(names, workspace);
  if (language === 'typescript') {
    findLabTypes(folder);
    excludeStubs(folder);
    addSuites(folder, course);
  }
  return { course, told, added: labs.filter(isNew) };
}

/** The copy of the stubs tells `labs` which code is still a stub. @param others the folders of the other labs. */
function stageStubs(lab: GivenLab, others: readonly string[], workspace: StudentWorkspace, staged: string): void {
  const { language, course } = workspace;
  const { name, buildsOn = [] } = lab.declared;
  requireLanguage({ name, languages: languagesOf(lab.declared) }, language);
  const lacking = buildsOn.find((each) => entryCalled(each) && !ourLabsIn(course).includes(each));
  if (lacking !== undefined)
    throw new LabsError('bad-option', `the lab '${name}' builds on '${lacking}', which the workspace does not have`, {
      hint: 'write a new workspace with --course and a year that has this lab, such as --course 2022',
    });
  const stubs = stubsOf(lab.folder, language);
  const otherStubs = others.map((other) => stubsOf(other, language));
  checkStubs(stubs, lab.declared, otherStubs, workspace);
  if (language === 'go')
    for (const other of [workspace.labTree?.moduleFolder ?? workspace.codeFolder, ...otherStubs])
      requireSameModule(stubs, other);
  const place = join(staged, basename(lab.folder));
  for (const way of filesBelow(stubs))
    cpSync(join(stubs, way), join(stubsOf(place, language), way), { dereference: true });
  if (lab.solvedMark !== undefined) writeFileSync(join(place, SOLVED_MARK), lab.solvedMark);
}

/** Shows that the labs load without the staff's files, and fit together. @param labs relative to `staged`. */
function loadTogether(labs: readonly string[], { course }: StudentWorkspace, staged: string): Course {
  const home = temporaryFolder('labs-config-');
  const config = { version: 1, course, labs: labs.map((lab) => resolve(staged, lab)) };
  writeFileSync(join(home, CONFIG_NAME), JSON.stringify(config));
  try {
    return openConfig({ cwd: home, showFrom: staged, origins: { submissions: [] } }).course;
  } catch (error) {
    if (!(error instanceof LabsError) || error.code !== 'unknown-foundation') throw error;
    throw new LabsError('bad-option', `${error.message}, which the workspace does not have`, {
      hint: 'name the folder of the earlier lab, too, and first: --lab EARLIER LATER',
    });
  }
}

/** @throws LabsError if one of these files exists, but is no part of the workspace's labs or of our own files. */
async function requireOurs(ways: readonly string[], workspace: StudentWorkspace): Promise<void> {
  const { folder, codeFolder, language } = workspace;
  const labs = workspace.labs.map((lab) => resolve(folder, lab));
  const places = [
    ...(await Promise.all(labs.map(publicFilesIn))).flat(),
    ...labs.map((lab) => stubsOf(lab, language)).filter((stubs) => isOutside(stubs, codeFolder)),
    ...(labs.length > 0 ? [join(codeFolder, 'lab', 'lab.go')] : []),
    join(folder, 'types', 'labs'),
    join(folder, TOOL),
  ];
  const taken = ways
    .map((way) => join(folder, way))
    .find((path) => isTaken(path) && places.every((place) => isOutside(place, path)));
  if (taken === undefined) return;
  throw new LabsError('not-empty', `the lab has a file for ${shownPath(taken)}, but another one is there`, {
    hint: 'move or rename that file: your code is never overwritten',
  });
}

/** Keeps the config's other keys, and its comments. Without `course`, a config with `labs` would lose our labs. */
function nameInConfig(labs: readonly string[], workspace: StudentWorkspace): void {
  const keys = { ...(workspace.labs.length === 0 && workspace.course && { course: workspace.course }), labs };
  writeFileSync(join(workspace.folder, CONFIG_NAME), withKeys(workspace.configText ?? NEW_CONFIG, keys));
}

export const NEW_CONFIG = '{\n  "version": 1,\n  "submission": "."\n}\n';

export function withKeys(config: string, keys: object): string {
  const options = { formattingOptions: { insertSpaces: true, tabSize: 2 } };
  return Object.entries(keys).reduce(
    (text, [key, value]) => applyEdits(text, modify(text, [key], value, options)),
    config,
  );
}
