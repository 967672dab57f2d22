import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { isOutside, realPath, shownPath } from '../../base/paths.ts';
import { noteNoEffect, printNotes } from '../../base/print-notes.ts';
import { shownText } from '../../base/shown-text.ts';
import type { HintLevel } from '../../failures/explain/hint-for.ts';
import { entriesOf, HANDOUT_COURSE } from '../../labs/courses/course.ts';
import { findSubmission, hasUsualCode } from '../../languages/find-submission.ts';
import type { MitHandout } from '../../languages/handouts.ts';
import { HANDOUTS, USUAL_LANGUAGE } from '../../languages/list.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { handoutsBelow } from '../../runner/submission/code-folders.ts';
import { LAB_ENTRIES } from '../../runner/submission/lab-entries.ts';
import type { Submission } from '../../runner/submission/submission.ts';
import { distrustWorkingDirectory } from '../../runner/submission/trusted-folder.ts';
import { machineFor } from './machine-for.ts';
import { machineWithClock, type OpenRequest, openConfig } from './open-config.ts';
import { type CodeOptions, type ScenarioOrigins, wantsSandbox } from './options.ts';
import { addScenarios } from './scenarios/add-scenarios.ts';
import { findScenarioFiles } from './scenarios/find-files.ts';
import { originsFor, topOfCode } from './scenarios/origins.ts';

/** The config and the submission that a command works on. */
export interface Workspace {
  config: LoadedConfig;
  submission: Submission;
}

/**
 * Loads the config for a command, and finds the submission. Where the config names no course, the submission's layout does.
 *
 * @param told the warnings about the config that the command has printed already.
 * @param configFrom the folder in which the search for the config begins.
 */
export function openWorkspace(
  options: CodeOptions & { hints?: HintLevel },
  told: readonly string[] = [],
  configFrom = options.cwd,
): Workspace {
  const isSandboxed = wantsSandbox(options);
  if (isSandboxed) distrustWorkingDirectory();
  let submission: Submission | undefined;
  let ownTop: string | undefined;
  const find = ({ entries, submissionFolder }: FoundConfig) =>
    (submission ??= submissionOf(options, { entries, submissionFolder }));
  const origins = options.scenarios || originsFor(options);
  const request: OpenRequest = {
    // Help and completion need the names in a lab, but nobody expects them to run its code.
    origins: options.scenarios === false ? originsFor(options, 'list') : origins,
    showFrom: process.cwd(),
    cwd: configFrom,
    path: options.config,
    course: options.course,
    choice: options,
    handout: options.handout,
    studentFiles: options.studentFiles,
    machine: options.machine,
    realClock: options.realClock,
    isSandboxed,
    mayLackHidden: true,
    ownTests: (found) =>
      (ownTop = ownTestsOf(find(found), options, found.originals !== false && Object.keys(found.entries).length === 0)),
    courseOf: (found) => find(found).courseId,
  };
  const loaded = openConfig(request);
  refuseWideSubmission(loaded, origins);
  const [only, other] =
    !options.findCode && lacksCode({ config: loaded, submission: find(loaded) })
      ? handoutsBelow(find(loaded).folder)
      : [];
  if (only !== undefined && other === undefined && only !== find(loaded).folder) {
    printNotes('note', [`using the handout in ${shownPath(only)}`]);
    // The handout may have a config of its own.
    return openWorkspace({ ...options, submission: only }, told, loaded.path === undefined ? only : configFrom);
  }
  const { handout, submissionFolder } = loaded;
  if (handout !== undefined)
    submission = findSubmission(ownTop ?? resolve(options.cwd ?? '', options.submission ?? submissionFolder), {
      handout,
    });
  noteNoEffect(options.studentFiles && (ownTop !== undefined || !handout), '--student-files', 'without --handout');
  noteNoEffect(handout && (options.course ?? HANDOUT_COURSE) !== HANDOUT_COURSE, '--course', 'with the course’s tests');
  const chosen = { ...loaded, originals: options.originals !== false && loaded.originals !== false };
  const labTree = labTreeOf(find(loaded));
  const whole =
    labTree === undefined
      ? chosen
      : labTree.withOwnTests(
          chosen,
          machineFor(machineWithClock(options.machine, options.realClock), loaded, isSandboxed),
        );
  // The handout's own tests were unknown when the config's names were checked.
  const mayWarnWrongly = labTree !== undefined && loaded.ci.parts !== undefined && loaded.warnings.length > 0;
  const checked = mayWarnWrongly
    ? { ...whole, warnings: openConfig({ ...request, wholeCourse: whole.course }).warnings }
    : whole;
  const config =
    options.scenarios === false
      ? checked
      : addScenarios(checked, {
          origins,
          found: ownScenarioFiles({ config: checked, submission: find(loaded) }, labTree, options),
          showFrom: process.cwd(),
          mayLackHidden: !options.findCode,
          checksHidden: options.config !== undefined,
        });
  printNotes(
    'warning',
    config.warnings.filter((warning) => !told.includes(warning)),
  );
  return {
    config: options.hints === undefined ? config : { ...config, hints: options.hints },
    submission: find(config),
  };
}

/** An autograder ignores a student's scenarios. A folder without code may be full of downloaded submissions. */
function ownScenarioFiles(workspace: Workspace, labTree: MitHandout | undefined, options: CodeOptions): string[] {
  if (options.findCode) return [];
  const { config, submission } = workspace;
  const here = options.cwd ?? process.cwd();
  const homes = [config.path && dirname(config.path), options.submission && here].flatMap((home) => home || []);
  const files = findScenarioFiles(labTree ?? submission.folder, homes);
  return files.length > 0 && lacksCode(workspace) ? [] : files;
}

/** Tells whether a workspace's folder has no code at any of the usual places. */
export function lacksCode({ config, submission: { folder, courseId, language } }: Workspace): boolean {
  if (config.handout !== undefined || courseId !== undefined || language !== USUAL_LANGUAGE.name) return false;
  return !hasUsualCode(folder, { ...config, labs: entriesOf(config.course) });
}

/** The workspace of a command that works only with our ports. It has them wherever they can run. */
export function openForPorts(options: CodeOptions): Workspace {
  const workspace = openWorkspace(options);
  const { handout, course, warnings } = workspace.config;
  const isMixed = handout === undefined && course.tests.some(({ original }) => original !== undefined);
  return isMixed ? openWorkspace({ ...options, originals: false }, warnings) : workspace;
}

/** MIT's handout that a submission is a part of; undefined for one that our ports in Go do not test. */
export function labTreeOf({ folder, courseId = '' }: Submission): MitHandout | undefined {
  return /^\d+$/.test(courseId) ? HANDOUTS.findMit(folder) : undefined;
}

/** The top of a submission's Go tests, if only these run. */
function ownTestsOf(submission: Submission, { course, originals }: CodeOptions, isWanted: boolean): string | undefined {
  const { folder, courseId } = submission;
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    return course === HANDOUT_COURSE ? folder : undefined;
  if (course === HANDOUT_COURSE) return HANDOUTS.topOf(folder);
  if (course !== undefined || originals === false || !isWanted) return undefined;
  const mayBeGo = courseId === undefined ? !hasUsualCode(folder) : labTreeOf(submission) !== undefined;
  return mayBeGo && HANDOUTS.lacksPorts(folder) ? HANDOUTS.topOf(folder) : undefined;
}

/** The config as far as it says where the submission is. */
type FoundConfig = Pick<LoadedConfig, 'entries' | 'submissionFolder'>;

function submissionOf(
  { cwd: here = process.cwd(), submission, config: configFile, findCode }: CodeOptions,
  config: FoundConfig,
): Submission {
  if (submission !== undefined) {
    const found = findSubmission(resolve(here, submission), config);
    // As in `labs grade`, a student's own config may say where the modules are.
    return findCode && found.courseId === undefined
      ? findSubmission(found.folder, { ...config, isHandedIn: true })
      : found;
  }
  if (configFile === undefined && isOutside(config.submissionFolder, here)) {
    // Whoever works in a hand-out means that one, also below a folder whose config is about another submission.
    const handout = findSubmission(here, { labs: LAB_ENTRIES });
    if (handout.courseId !== undefined) return handout;
  }
  return findSubmission(config.submissionFolder, config);
}

/** The real path of the folder with all of the code. A student who works in one package of a hand-out edits the others, too. */
export function codeFolderOf({ submission }: Workspace): string {
  const { folder } = submission;
  if (!existsSync(folder))
    throw new LabsError('no-submission', `there is no folder ${shownPath(folder)}`, {
      hint: 'name the folder with your code: --submission DIR',
    });
  return realpathSync.native(labTreeOf(submission)?.moduleFolder ?? folder);
}

/**
 * Code can import everything in its folder. With `"submission": "/"`, a student's config would open the whole computer to her code.
 * A folder beside the config's holds none of her code.
 *
 * @throws LabsError if the folder of the code contains more than the config's author has written.
 */
function refuseWideSubmission({ path, submissionFolder }: LoadedConfig, origins: ScenarioOrigins): void {
  if (path === undefined || !origins.isCodeFromConfig) return;
  const home = dirname(path);
  const top = realPath(topOfCode(realPath(submissionFolder)));
  const ofAuthor = [topOfCode(home), ...(origins.aroundConfig ?? origins.own ?? [])];
  const isAllowed = ofAuthor.some((folder) => !isOutside(realPath(folder), top));
  if (isAllowed || isOutside(top, realPath(home))) return;
  const message = `"submission" in ${shownPath(path)} would let sandboxed code import everything in ${top}, above the config's own folder`;
  throw new LabsError('bad-config', shownText(message), { hint: 'name the folder of the code with --submission DIR' });
}
