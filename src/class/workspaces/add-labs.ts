import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { applyEdits, modify } from 'jsonc-parser';
import { LabsError } from '../../base/errors.ts';
import { filesBelow } from '../../base/files-below.ts';
import { isOutside, realPath, shownPath } from '../../base/paths.ts';
import { printNotes } from '../../base/print-notes.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { writeWhole } from '../../base/write-whole.ts';
import type { Course } from '../../labs/courses/course.ts';
import { openConfig } from '../../round/plan/open-config.ts';
import { SOLVED_MARK } from '../../round/plan/scenarios/solved-mark.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { entryCalled } from '../../runner/submission/lab-entries.ts';
import { languagesOf, requireLanguage } from '../../runner/submission/languages.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';
import { addGoDeclarations, requireSameModule } from './add-go-module.ts';
import { HandedOut, recordHandout } from './handed-out.ts';
import { publicFilesIn } from './public-files.ts';
import { type Elsewhere, refuseGiveaways } from './refuse-giveaways.ts';
import { isSameFile, obstacleTo, replaceFiles } from './replace-files.ts';
import { checkStubs, stubsOf, stubsToAdd } from './stubs-to-add.ts';
import { stubsToPublish } from './stubs-to-publish.ts';
import { ourLabsIn, type StudentWorkspace } from './student-workspace.ts';
import { addSdk, addSuites, addTool, excludeStubs, findLabTypes, TOOL } from './workspace-files.ts';

/** A lab that has been checked. */
export interface GivenLab {
  /** Its real path. */
  folder: string;
  declared: DeclaredLab;
  /** The paths of the files that students get, apart from the stubs. */
  publicFiles: readonly string[];
  elsewhere: Elsewhere;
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

/**
 * Adds labs to a workspace, or renews them. The student's code stays in place, and any other file of theirs is saved.
 *
 * @param staged a temporary folder with the labs' public files.
 * @throws LabsError if a lab does not fit the workspace, would give away a secret, or the student's code is in the way. Nothing has changed then.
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
  const notes = labs.flatMap((lab) => {
    const others = [...untouched, ...labs.flatMap((other) => (other === lab ? [] : other.folder))];
    return stageStubs(lab, others, workspace, staged);
  });
  const names = [...workspace.labs, ...labs.filter(isNew).map((lab) => basename(lab.folder))];
  const course = loadTogether(
    names.map((name) => (untouched.includes(resolve(folder, name)) ? resolve(folder, name) : name)),
    workspace,
    staged,
  );
  const inCode = relative(folder, codeFolder);
  if (language === 'go') addGoDeclarations(join(staged, inCode), workspace.labTree);
  else addSdk(staged);
  if (existsSync(join(folder, '.labs'))) addTool(staged, { isForClass: true });
  const ways = filesBelow(staged);
  const differs = (way: string): boolean => !isSameFile(join(staged, way), join(folder, way));
  const handedOut = new HandedOut(folder, present);
  await requireOurs(ways.filter(differs), workspace, handedOut);
  printNotes('note', notes);

  const ofStubs = labs.flatMap((lab) => addStubs(lab, isNew(lab), workspace, staged));
  // These go first, because a new file may have the same name in another case.
  const neededByOthers = (await Promise.all(untouched.map(publicFilesIn))).flat();
  const dropped = labs
    .filter((lab) => !isNew(lab) && existsSync(placeOf(lab)))
    .flatMap((lab) => filesBelow(placeOf(lab)).map((way) => `${basename(lab.folder)}/${way}`))
    .filter((way) => !ways.includes(way) && !neededByOthers.includes(join(folder, way)) && handedOut.isUnchanged(way));
  for (const way of dropped) rmSync(join(folder, way));
  const changed = ways.filter(differs);
  const saved = replaceFiles(changed, { staged, workspace: folder, handedOut });
  // A workspace's own copy of a lab may have the student's edits.
  for (const lab of labs.filter((each) => isOutside(folder, each.folder))) {
    const others = labs.filter((other) => other !== lab).map((other) => `${basename(other.folder)}/`);
    recordHandout(
      placeOf(lab),
      staged,
      ways.filter((way) => !others.some((other) => way.startsWith(other))),
    );
  }

  const told = [
    ...labs.map((lab) => {
      const name = basename(lab.folder);
      if (isNew(lab)) return `Added the lab ${name}: start with ${name}/instructions.md.`;
      const isRenewed = [...changed, ...dropped].some((way) => way.startsWith(`${name}/`));
      return isRenewed ? `Renewed the tests and the instructions of ${name}.` : `The lab ${name} is up to date.`;
    }),
    ...saved,
    ...dropped
      .filter((way) => basename(way) !== SOLVED_MARK)
      .map((way) => `Removed ${way}, which the lab no longer has.`),
    ...ofStubs,
  ];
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

/**
 * The copy of the stubs tells `labs` which code is still a stub. Returns notes for the lecturer.
 *
 * @param others the folders of the other labs.
 */
function stageStubs(lab: GivenLab, others: readonly string[], workspace: StudentWorkspace, staged: string): string[] {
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
  const { files, leftOut } = stubsToPublish(lab.folder, language);
  const shared = refuseGiveaways(
    lab.folder,
    lab.declared,
    { language, stubs: files, others: lab.publicFiles },
    lab.elsewhere,
  );
  checkStubs({ stubs, ways: [...files.keys()] }, lab.declared, otherStubs, workspace);
  if (language === 'go')
    for (const other of [workspace.labTree?.moduleFolder ?? workspace.codeFolder, ...otherStubs])
      requireSameModule(stubs, other);
  const place = join(staged, basename(lab.folder));
  mkdirSync(stubsOf(place, language), { recursive: true });
  for (const way of files.keys()) cpSync(join(stubs, way), join(stubsOf(place, language), way), { dereference: true });
  if (lab.solvedMark !== undefined) writeFileSync(join(place, SOLVED_MARK), lab.solvedMark);
  return [
    ...leftOut.map((way) => `left out ${shownPath(join(stubs, way))}, which looks like a backup or a tool’s file`),
    ...(shared.length === 0
      ? []
      : [`students get these files of ${name} as the solution has them: ${shared.join(', ')}`]),
  ];
}

/** Adds the stubs that the student's code lacks, and returns a sentence for each new stub whose place is taken. */
function addStubs(lab: GivenLab, isNew: boolean, workspace: StudentWorkspace, staged: string): string[] {
  const { folder, codeFolder, language } = workspace;
  const copy = stubsOf(basename(lab.folder), language);
  const { absent, kept } = stubsToAdd(join(staged, copy), isNew ? undefined : join(folder, copy), workspace);
  for (const way of absent) cpSync(join(staged, copy, way), join(codeFolder, way));
  return kept.map((way) => {
    const own = relative(folder, join(codeFolder, obstacleTo(codeFolder, way) ?? way));
    return `Your ${own} is unchanged: compare it with the new stub ${join(copy, way)}.`;
  });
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

/** @throws LabsError if the place of one of these files is taken, and belongs neither to the workspace's labs nor to us. */
async function requireOurs(ways: readonly string[], workspace: StudentWorkspace, handedOut: HandedOut): Promise<void> {
  const { folder, codeFolder } = workspace;
  const labs = workspace.labs.map((lab) => resolve(folder, lab));
  const places = [
    ...(await Promise.all(labs.map(publicFilesIn))).flat(),
    ...labs.filter((lab) => isOutside(lab, codeFolder)),
    ...(labs.length > 0 ? [join(codeFolder, 'lab', 'lab.go')] : []),
    join(folder, 'types', 'labs'),
    join(folder, TOOL),
  ];
  const taken = ways
    .flatMap((way) => obstacleTo(folder, way) ?? [])
    .filter((way) => !handedOut.has(way))
    .map((way) => join(folder, way))
    .find((path) => places.every((place) => isOutside(place, path)));
  if (taken === undefined) return;
  throw new LabsError('not-empty', `the lab has a file for ${shownPath(taken)}, but another one is there`, {
    hint: 'move or rename that file: your code is never overwritten',
  });
}

/** Keeps the config's other keys, and its comments. Without `course`, a config with `labs` would lose our labs. */
function nameInConfig(labs: readonly string[], workspace: StudentWorkspace): void {
  const keys = { ...(workspace.labs.length === 0 && workspace.course && { course: workspace.course }), labs };
  writeWhole(realPath(join(workspace.folder, CONFIG_NAME)), withKeys(workspace.configText ?? NEW_CONFIG, keys));
}

export const NEW_CONFIG = '{\n  "version": 1,\n  "submission": "."\n}\n';

export function withKeys(config: string, keys: object): string {
  const options = { formattingOptions: { insertSpaces: true, tabSize: 2 } };
  return Object.entries(keys).reduce(
    (text, [key, value]) => applyEdits(text, modify(text, [key], value, options)),
    config,
  );
}
