import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import type { ZodError } from 'zod';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import { packagePath } from '../../base/package-path.ts';
import { isOutside, realPath } from '../../base/paths.ts';
import { readJsonText } from '../../base/read-input.ts';
import { refuseNewer } from '../../base/refuse-newer.ts';
import { suggest } from '../../base/suggest.ts';
import {
  type Course,
  HANDOUT_COURSE,
  type Part,
  pointsInSuite,
  withLabs,
  withPolicy,
} from '../../labs/courses/course.ts';
import { COURSE_IDS, COURSES, findCourse, OWN_COURSE, UNNAMED_COURSE } from '../../labs/courses/registry.ts';
import { LABS } from '../../labs/registry.ts';
import { labRecordsIn } from '../../scenarios/own-lab/record.ts';
import type { Original } from '../../testkit/lab-test/original.ts';
import { type Presets, policyOf } from '../../testkit/lab-test/policy.ts';
import type { ScenarioFile } from '../../testkit/lab-test/user-scenario.ts';
import { checkDeadlines } from './assignments.ts';
import { CONFIG_NAME } from './config-name.ts';
import type { HandoutReader, ListedTest, ResolvedHandout } from './handout-reader.ts';
import { refuseClashes, withoutAbsentTests } from './own-labs.ts';
import { lineAt, parseJson, repeatedKeys } from './parse-json.ts';
import { type Problem, requiredPoints, resolveConfig } from './resolve-config.ts';
import { type Config, configJsonSchema, configSchema } from './schema.ts';
import { waiverProblems } from './waivers.ts';

export interface LoadedConfig extends Omit<Config, 'course' | 'handout' | 'labs' | 'studentFiles'> {
  course: Course;
  /** Present if the course has the tests of a folder that the config or the command line names. The path is absolute. */
  handout:
    | { folder: string; studentFiles: string[] | undefined; hiddenFiles: string[]; originals: readonly Original[] }
    | undefined;
  /** The handout's tests that a run of all parts leaves out. */
  leftOut: readonly ListedTest[];
  /** Has nobody said which course is meant? */
  isCourseAssumed: boolean;
  /** Name of the class, for reports. */
  title: string;
  /** The file's path. Undefined when there is no file, and every value is the default. */
  path: string | undefined;
  /** The absolute path of the submission's folder. */
  submissionFolder: string;
  /** Sentences about keys and names in the file that do not do what they say. Commands print them. */
  warnings: string[];
  /** The files of the config's labs, those whose scenarios a command has added (`src/round/plan/scenarios`), and those of a submission, which do not count. */
  scenarioFiles?: readonly LoadedScenarios[];
  submittedScenarios?: readonly string[];
  /** For each other file of scenarios that is left out, the reason as a clause. */
  skippedScenarios?: readonly string[];
}

/** A file of scenarios on this computer. Paths are real and absolute. */
export interface LoadedScenarios extends ScenarioFile {
  /** True if it comes with the code under test, in a command that uses the sandbox. */
  isOwn?: boolean;
  path: string;
  /** The file and its imports, and the stubs of a lab. */
  inputs: readonly string[];
  /** Present for a lab's `lab.ts` and `hidden.ts`. */
  labFolder?: string;
  /** For these files: the solutions in the lab's folder, at most one for each language. */
  solutionFolders?: readonly string[];
  /** Present if students' fields cannot be checked in full. */
  warning?: string;
}

/** The config as far as its labs need it. */
export interface LabsConfig extends Pick<LoadedConfig, 'path' | 'hidden' | 'submissionFolder' | 'limits'> {
  labs: readonly string[];
  /** The one that the config or the command line names. */
  solution: string | undefined;
  /** Those of a class run that goes on. */
  savedFiles: readonly ScenarioFile[];
}

export interface ConfigRequest {
  /** An explicit file to load; null for none at all. */
  path?: string | null | undefined;
  /** True to pass over the config of the repository of `labs`, unless it is the explicit file. */
  skipsOurs?: boolean;
  /** The course, whatever the file says. */
  course?: string | undefined;
  /** The folder whose own tests are the course, and the students' files in it, whatever the file says. */
  handout?: string | undefined;
  studentFiles?: string[] | undefined;
  /** The copy of the handout in a class run that goes on, where nobody names another. */
  savedHandout?: { folder: string; studentFiles: readonly string[] } | undefined;
  /** The top of the submission's own Go tests, if these are to be the course where no handout is named. */
  ownTests?: (config: Pick<LoadedConfig, 'entries' | 'submissionFolder' | 'originals'>) => string | undefined;
  /** The course with the tests that a student's copy of MIT's handout adds to it. `ci.parts` may name those, too. */
  wholeCourse?: Course | undefined;
  /** Reads a handout's own tests. Only the command knows the machine for which they are built. */
  handoutReader?: HandoutReader;
  /** The staff's solution, whatever the file says. */
  solution?: string | undefined;
  /** The folders of the labs, if no file is loaded. */
  labs?: string[];
  /** Loads the labs that the file names. Only the command knows how far they can be trusted. */
  labsOf?: (config: LabsConfig) => readonly LoadedScenarios[];
  /** True for the real clock in all of a handout's tests, whatever the file says. */
  realClock?: boolean | undefined;
  /** True for a student's command, whose copy of the handout or of a lab lacks the hidden tests that the config names. */
  mayLackHidden?: boolean;
  /** The choice of the command line, whatever the file says. */
  choice?: Presets & { assignment?: string | undefined };
  /** The choice of a class run that goes on, where nobody makes another. */
  savedChoice?: (Presets & { courseId?: string | undefined; scenarios?: readonly ScenarioFile[] }) | undefined;
  /** The course of the submission, where the file names none. */
  courseOf?: (config: Pick<LoadedConfig, 'entries' | 'submissionFolder'>) => string | undefined;
  /** For work on stored runs: a name that is wrong is only a warning. */
  names?: 'lenient' | undefined;
}

/** A config, with the name and the text of its file. */
interface ConfigFile {
  name: string;
  text: string;
  config: Config;
  /** The text under `course`, if it is no course. */
  freeText: string | undefined;
}

const PROBLEMS_TOLD = 10;

/** The part of a JSON schema that says which keys there are. */
interface JsonSchema {
  properties?: Record<string, JsonSchema>;
  additionalProperties?: JsonSchema;
}

/**
 * Loads the config of a workspace: `grading.config.json` in `folder` or in the nearest folder above. Points that the
 * file does not give are the course's.
 *
 * @throws LabsError that names the key and the expected value.
 */
export function loadConfig(folder: string, request: ConfigRequest = {}): LoadedConfig {
  const { path, course, courseOf } = request;
  const nearest = path === undefined ? findConfig(resolve(folder)) : undefined;
  const isSkipped = request.skipsOurs && isOurConfig(nearest);
  const found = typeof path === 'string' ? resolve(folder, path) : isSkipped ? undefined : nearest;
  const file = found === undefined ? usualConfig(request.labs) : parseConfig(found);
  const config = request.realClock ? { ...file.config, realClock: true } : file.config;
  const home = found === undefined ? folder : dirname(found);
  const submissionFolder = resolve(home, config.submission);
  const savedFiles = request.savedChoice?.scenarios ?? [];
  const solution = request.solution ? resolve(request.solution) : config.solution && resolve(home, config.solution);
  const forLabs = { hidden: config.hidden, limits: config.limits, path: found, submissionFolder, solution, savedFiles };
  const labFiles = config.labs && known(request.labsOf, 'loader of labs')({ ...forLabs, labs: config.labs });
  const declared = labRecordsIn(labFiles ?? savedFiles);
  const unwaivable = waiverProblems(config.waive, [...LABS, ...declared]);
  if (unwaivable.length > 0) throw invalid(file, unwaivable);
  const [refused] = waiverProblems(request.choice?.waive, [...LABS, ...declared]);
  if (refused) throw new LabsError('bad-option', `--waive: ${refused.message}`, { hint: 'copy the whole replay line' });
  const choice = choiceOf(config, request, found !== undefined);
  // The points in the config of labs itself are an example, which fits only its own course.
  const elsewhere = isOurConfig(found) ? { ...config, parts: {} } : config;
  const own = handoutOf({ ...elsewhere, ...choice }, request, { folder, home, submissionFolder });
  const implied = () =>
    labFiles ? (request.savedChoice?.courseId ?? OWN_COURSE) : courseOf?.({ ...config, submissionFolder });
  const named = own?.course.id ?? course ?? config.course ?? implied();
  const ours = own?.course ?? findCourse(named ?? UNNAMED_COURSE);
  refuseClashes(ours, labFiles ?? []);
  const labs = declared.length === 0 ? ours : withLabs(ours, declared);
  const meant = labs.id === config.course ? config : elsewhere;
  const points = request.mayLackHidden && labFiles ? withoutAbsentTests(meant.parts, labs, labFiles) : meant.parts;
  const { parts: listed, problems } = own ?? resolveConfig({ ...meant, parts: points }, labs, request.wholeCourse);
  const errors = problems.filter(({ changesScores }) => changesScores);
  if (errors.length > 0 && request.names === undefined) throw invalid(file, errors);
  const parts = { ...Object.fromEntries(labs.parts.map((part) => [part.id, pointsOf(part)])), ...listed };
  // Staff who work in their handout mean the solution in it, not the config's folder above.
  const isInHandout =
    own && config.handout && !isOutside(submissionFolder, own.folder) && !isOutside(own.folder, folder);
  const remarks = [...problems, ...keysWithoutEffect(file, labs)].map((each) => `${file.name}: ${placed(file, each)}`);
  const { labs: _, ...keys } = config;
  return {
    ...keys,
    ...choice,
    ...(labFiles && { scenarioFiles: labFiles }),
    course: withPolicy(labs, policyOf(choice)),
    handout: own && {
      folder: own.folder,
      originals: own.originals,
      studentFiles: own.studentFiles,
      hiddenFiles: own.hiddenFiles,
    },
    leftOut: own?.leftOut ?? [],
    isCourseAssumed: named === undefined,
    title: config.title ?? (labs.id === HANDOUT_COURSE ? 'The handout’s tests' : labs.name),
    parts: Object.fromEntries(
      Object.entries(parts).map(([id, part]) => [
        id,
        { ...part, tests: pointsInSuite(labs, choice.suite, part.tests) },
      ]),
    ),
    path: found,
    packages: config.packages && resolve(home, config.packages),
    submissionFolder: isInHandout ? own.folder : submissionFolder,
    warnings: [...firstNames(remarks, PROBLEMS_TOLD), ...(labFiles ?? []).flatMap(({ warning }) => warning ?? [])],
  };
}

/** The parts that have points, without those that run only when they are named. */
export function usualParts({ parts, course }: LoadedConfig): string[] {
  return Object.keys(parts).filter((id) => !course.parts.some((part) => part.id === id && part.isOnRequest));
}

function handoutOf(
  config: Config,
  request: ConfigRequest,
  { folder, home, submissionFolder }: { folder: string; home: string; submissionFolder: string },
): (ResolvedHandout & { studentFiles?: string[] | undefined }) | undefined {
  const written = config.handout && resolve(home, config.handout);
  const named =
    request.handout === undefined ? (written ?? request.savedHandout?.folder) : resolve(folder, request.handout);
  const mayLackTests = request.mayLackHidden === true && config.hidden !== undefined;
  const reader = (): HandoutReader => known(request.handoutReader, 'reader of handouts');
  if (named !== undefined) {
    // A stored run brings its own handout, and may need nothing of this config.
    if (written || request.handout !== undefined) refuseScenarios(config);
    const assignment = config.assignments?.[request.choice?.assignment?.toLowerCase() ?? ''];
    const globs =
      request.studentFiles ?? assignment?.studentFiles ?? config.studentFiles ?? request.savedHandout?.studentFiles;
    return {
      ...reader().resolve(config, named, mayLackTests && named === submissionFolder),
      studentFiles: reader().studentGlobs(named, globs),
    };
  }
  const top = config.labs ? undefined : request.ownTests?.({ ...config, submissionFolder });
  if (top === undefined) return undefined;
  const resolved = reader().resolve(config, top, mayLackTests);
  if (!resolved.problems.some(({ changesScores }) => changesScores)) return resolved;
  // Without "handout", the config may be about our ports.
  const message = 'the key does not fit the tests of this folder, so each of them is worth one point';
  return {
    ...reader().resolve({ ...config, parts: {} }, top, true),
    problems: [{ path: ['parts'], message, changesScores: false }],
  };
}

export function refuseScenarios({ scenarios = [], labs }: Pick<Config, 'scenarios' | 'labs'>): void {
  if (scenarios.length === 0 && labs === undefined) return;
  const key = labs ? 'labs' : 'scenarios';
  throw new LabsError('bad-config', `the config names "${key}", which cannot be combined with a handout’s own tests`, {
    hint: `${key} run beside our tests: remove either "${key}", or "handout" and --handout`,
  });
}

function choiceOf(config: Config, { choice = {}, savedChoice }: ConfigRequest, hasFile: boolean): Presets {
  const assignment = config.assignments?.[choice.assignment?.toLowerCase() ?? ''];
  return {
    suite: choice.suite ?? assignment?.suite ?? config.suite ?? savedChoice?.suite,
    strict: choice.strict ?? config.strict ?? savedChoice?.strict,
    race: choice.race ?? config.race ?? savedChoice?.race,
    // Removing the key from a config ends the waivers.
    waive: (choice.waive ?? (hasFile ? config.waive : savedChoice?.waive))?.toSorted(),
  };
}

/** The settings of a folder without a config. */
function usualConfig(labs: string[] | undefined): ConfigFile {
  const value = { version: 1, submission: '.', ...(labs && { labs }) };
  return { name: CONFIG_NAME, text: JSON.stringify(value), config: configSchema.parse(value), freeText: undefined };
}

function isOurConfig(path: string | undefined): boolean {
  return path !== undefined && realPath(path) === realPath(packagePath(CONFIG_NAME));
}

function pointsOf({ points: tests, challenges }: Part): Config['parts'][string] {
  const optional = [...challenges];
  return { points: requiredPoints({ tests, optional }), requires: [], optional, tests };
}

function findConfig(folder: string): string | undefined {
  const path = join(folder, CONFIG_NAME);
  if (existsSync(path)) return path;
  const parent = dirname(folder);
  return parent === folder ? undefined : findConfig(parent);
}

function parseConfig(path: string): ConfigFile {
  const name = relative(process.cwd(), path) || path;
  let text: string;
  let value: unknown;
  try {
    text = readJsonText('config', path);
    value = parseJson(text);
  } catch (cause) {
    throw new LabsError('bad-config', `cannot read ${name}: ${(cause as Error).message}`, {
      hint: 'the config must be a JSON file; `labs init DIR` writes one to start from',
      cause,
    });
  }
  refuseNewer(name, value, 1);
  const result = configSchema.safeParse(withTitle(value));
  if (!result.success)
    throw new LabsError('bad-config', explain(name, text, result.error), {
      hint: 'docs/reference/config.md describes every key of the config',
    });
  checkDeadlines(name, result.data);
  const { course } = value as { course?: string };
  return { name, text, config: result.data, freeText: result.data.course === undefined ? course : undefined };
}

/** The first configs had the title of the class under `course`: `6.824 (2022)`. A number alone is a year, perhaps a wrong one. */
function withTitle(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !('course' in value)) return value;
  const { course, ...config } = value;
  if (typeof course !== 'string' || /^\d*$/.test(course)) return value;
  // The title of 2025 has never chosen the labs.
  const named = COURSES.find(({ id, name }) => (name === course && id !== '2025') || id === course);
  return { title: course, ...config, ...(named === undefined ? {} : { course: named.id }) };
}

function explain(name: string, text: string, error: ZodError): string {
  const lines = error.issues.map((issue) => {
    const { path, message } = issue;
    const [key] = issue.code === 'unrecognized_keys' ? issue.keys : [];
    const line = lineAt(text, key === undefined ? path : [...path, key]);
    const place = [line && `line ${line}`, path.join('.')].filter(Boolean).join(', ') || 'top level';
    return `  ${place}: ${message}${key === undefined ? '' : `; ${suggest(key, keysAt(path))}`}`;
  });
  return [`${name} is not a valid config:`, ...lines].join('\n');
}

function invalid(file: ConfigFile, problems: readonly Problem[]): LabsError {
  const lines = firstNames(
    problems.map((problem) => placed(file, problem)),
    PROBLEMS_TOLD,
  );
  return new LabsError('bad-config', [`${file.name} is not a valid config:`, ...lines].join('\n  '), {
    hint: 'correct these keys, or remove them: as they are, scores would be wrong',
  });
}

/** A problem behind its line, and the key that holds it. */
function placed({ text }: ConfigFile, { path, message }: Pick<Problem, 'path' | 'message'>): string {
  if (path.length === 0) return message;
  const line = lineAt(text, path);
  const keys = path.slice(0, 3).filter((key) => typeof key === 'string');
  return `${line === undefined ? '' : `line ${line}, `}${keys.join('.')}: ${message}`;
}

function keysWithoutEffect(
  { text, config, freeText }: ConfigFile,
  course: Course,
): Pick<Problem, 'path' | 'message'>[] {
  const { grade, assignments = {} } = config;
  const found = repeatedKeys(text).map((path) => ({
    path,
    message: `the key '${path.at(-1)}' is there more than once, and only the last one has an effect`,
  }));
  if (freeText !== undefined && !freeText.includes(course.id)) {
    const message = `'${freeText}' chooses no labs, so they are those of ${course.name}; a class's name belongs under "title"; ${suggest(freeText, COURSE_IDS)}`;
    found.push({ path: ['course'], message });
  }
  for (const key of course.id === HANDOUT_COURSE ? [] : (['studentFiles', 'hidden', 'hiddenVisibility'] as const))
    if (config[key] !== undefined && (key === 'studentFiles' || (config.scenarios ?? config.labs) === undefined))
      found.push({ path: [key], message: 'the key has no effect without "handout" or --handout' });
  if (config.realClock && course.tests.some(({ original }) => original && original.machine === undefined))
    found.push({ path: ['realClock'], message: 'the key has no effect on the WebAssembly machine' });
  if (grade.parts !== undefined && Object.keys(assignments).length > 0)
    found.push({
      path: ['grade', 'parts'],
      message: 'the key has no effect in a term, where each assignment has its parts',
    });
  return found;
}

/** The keys that a config may have at a place. */
function keysAt(path: readonly PropertyKey[]): string[] {
  const at = path.reduce<JsonSchema | undefined>(
    (schema, key) => schema?.properties?.[String(key)] ?? schema?.additionalProperties,
    configJsonSchema(),
  );
  return Object.keys(at?.properties ?? {});
}
