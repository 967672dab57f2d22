import { existsSync, lstatSync, readdirSync, statSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { isLeftover } from '../../../base/is-leftover.ts';
import { realPath, shownPath } from '../../../base/paths.ts';
import { shownText } from '../../../base/shown-text.ts';
import type { LabsConfig, LoadedScenarios } from '../../../runner/config/load-config.ts';
import { folderTree } from '../../../runner/submission/folder-tree.ts';
import { folderFor, languagesOf } from '../../../runner/submission/languages.ts';
import { orNothing } from '../../../runner/submission/or-nothing.ts';
import { stubDigest } from '../../../runner/submission/stub-digest.ts';
import type { DeclaredLab, DeclaredScenario } from '../../../testkit/lab-test/user-scenario.ts';
import type { ScenarioOrigins } from '../options.ts';
import { hides, homeOf, refuseImports } from './add-scenarios.ts';
import { foundationsOf } from './foundations-of.ts';
import { loadScenarioFiles } from './load-files.ts';
import { confinementOf, liesIn, liesInAny } from './origins.ts';
import { readSolvedMark, solvedScripts } from './solved-mark.ts';
import { surveySolutions } from './survey-solutions.ts';

/** The entries of a lab's folder that neither students nor autograders get. */
export const STAFF_ONLY = ['solution', 'bugs.json', 'go/solution', 'go/bugs.json'];

/**
 * The `lab.ts` of each lab that a config names, followed by its `hidden.ts`. A lab has the rights of a scenario of that config.
 *
 * @param showFrom the folder to which the paths of lines are relative.
 * @throws LabsError for a lab that is missing, does not load, or has come with a submission.
 */
export function loadLabs(
  config: LabsConfig,
  origins: ScenarioOrigins,
  showFrom: string = homeOf(config),
): LoadedScenarios[] {
  const earlier: DeclaredLab[] = [];
  const ofStaff = config.labs.flatMap((named) => STAFF_ONLY.map((name) => resolve(homeOf(config), named, name)));
  return config.labs.flatMap((named) => {
    const labFolder = resolve(homeOf(config), named);
    const [main, hidden] = [join(labFolder, 'lab.ts'), join(labFolder, 'hidden.ts')];
    const isFrom = (folders: readonly string[] | undefined): boolean =>
      [main, hidden, config.path ?? main].some((path) => liesInAny(folders, path));
    if (isFrom(origins.submissions))
      throw refusal(
        'untrusted-lab',
        `the lab ${shownPath(labFolder)} or its config lies among the submitted files`,
        'a submission’s lab never counts: keep yours and the config in another folder, and name it with --config',
      );
    if (!existsSync(main))
      throw refusal(
        'bad-config',
        `${shownPath(config.path ?? 'the config')} names the lab '${named}', but there is no ${shownPath(main)}`,
        'each entry of "labs" is a folder with a lab.ts, relative to the config',
      );
    const isOwn = isFrom(origins.own);
    const folders = { code: config.submissionFolder, staff: [homeOf(config), realPath(labFolder)] };
    const paths = [main, hidden].filter(existsSync).map(realPath);
    const files = loadScenarioFiles(paths, showFrom, (path) => confinementOf({ path, isOwn }, origins, folders));
    const [first] = files;
    const codeFolders = languagesOf(first?.lab ?? {}).map((language) => folderFor(labFolder, language));
    const solutionFolders = codeFolders.flatMap((folder) => solutionIn(folder) ?? []);
    const solved = [...readSolvedMark(labFolder), ...solvedScripts(config.savedFiles)];
    const stubs = codeFolders.flatMap((folder) => stubsIn(join(folder, 'stubs')));
    const lab = first?.lab && {
      ...first.lab,
      ...foundationsOf(first.lab, first.script, config.path === undefined ? undefined : earlier),
      stubs: Object.fromEntries(stubs.map(({ way, digest }) => [way, digest])),
    };
    if (lab) earlier.push(lab);
    const loaded = files.map((file) => {
      if (lab === undefined || !file.inputs.includes(realPath(main)))
        throw refusal('bad-lab', `${shownPath(file.path)} does not ${lab ? 'import ./lab.ts' : 'call defineLab()'}`);
      refuseImports(file, [...origins.submissions, ...(isOwn ? [] : (origins.own ?? []))]);
      const secret = file.inputs.find((input) => ofStaff.some((place) => liesIn(place, input)));
      if (secret !== undefined)
        throw refusal('bad-lab', `${shownPath(file.path)} imports ${shownPath(secret)}, which only the staff have`);
      const isPublic = ({ name }: DeclaredScenario) => first?.scenarios.some((each) => each.name === name);
      const scenarios = file.scenarios
        .filter((each) => file === first || !isPublic(each))
        .map((each) => ({
          ...each,
          points: each.options.points ?? 1,
          ...((file !== first || hides(config, config.hidden, file.path, each.name)) && { isHidden: true as const }),
        }));
      const inputs = [...file.inputs, ...stubs.map(({ path }) => path)];
      return { ...file, lab, scenarios, inputs, isOwn, labFolder: realPath(labFolder), solutionFolders };
    });
    const solutions = config.solution === undefined ? solutionFolders : [config.solution];
    const isSandboxed = origins.own !== undefined;
    // A solution that has come with the code under test is not trusted.
    const runnable = isOwn && isSandboxed ? [] : solutions.filter(isFolder);
    const surveyed = needsSurvey(runnable, origins, config)
      ? surveySolutions({
          files: loaded,
          sources: sourcesOf(labFolder, files),
          solutions: runnable,
          limits: config.limits,
          isSandboxed,
        })
      : undefined;
    return loaded.map((file, at) => {
      const known = solved.find(({ digest }) => digest === file.script.digest);
      const isSolved = solutions.length > 0 || known !== undefined;
      const fieldKinds = (surveyed?.isComplete ? undefined : known?.fieldKinds) ?? surveyed?.kinds[at];
      const script = { ...file.script, ...(isSolved && { isSolved }), ...(fieldKinds && { fieldKinds }) };
      // Grading and handing out stop at such a solution.
      const warns = at === 0 && origins.tested && surveyed?.isComplete === false && known?.fieldKinds === undefined;
      return { ...file, script, ...(warns && { warning: incompleteSurvey(labFolder) }) };
    });
  });
}

function incompleteSurvey(labFolder: string): string {
  const lab = shownText(shownPath(labFolder));
  return `the solution of ${lab} does not pass all tests here, so missing or mistyped fields may go unnoticed; \`labs selfcheck\` says why`;
}

/** A solution has the fields that it shows, so its author does not wait for a survey after each edit. */
function needsSurvey(solutions: readonly string[], { tested }: ScenarioOrigins, config: LabsConfig): boolean {
  const code = tested && (tested.folder ?? config.submissionFolder);
  return solutions.length > 0 && code !== false && !(code && liesInAny(solutions, code));
}

/** The bundler skips a file of which only types are imported, so those beside `lab.ts` count, too. */
function sourcesOf(labFolder: string, files: readonly LoadedScenarios[]): string[] {
  const beside = readdirSync(labFolder).map((name) => join(realPath(labFolder), name));
  const all = new Set([...beside, ...files.flatMap(({ inputs }) => inputs)]);
  return [...all].filter((path) => /\.[cm]?[jt]s$/.test(path) && lstatSync(path).isFile()).sort();
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

function solutionIn(labFolder: string): string | undefined {
  const folder = join(labFolder, 'solution');
  return orNothing(() => readdirSync(folder))?.some((name) => !name.startsWith('.')) ? realPath(folder) : undefined;
}

/** No link is followed. */
function stubsIn(folder: string): { path: string; way: string; digest: string }[] {
  if (!lstatSync(folder, { throwIfNoEntry: false })?.isDirectory()) return [];
  return folderTree(folder)
    .files.filter((path) => /\.([cm]?[jt]s|go)$/.test(path) && !relative(folder, path).split(sep).some(isLeftover))
    .sort()
    .map((path) => ({
      path: realPath(path),
      way: relative(folder, path).replaceAll(sep, '/'),
      digest: stubDigest(path),
    }));
}

function refusal(code: string, message: string, hint = '`labs help own-lab` shows how to write a lab'): LabsError {
  return new LabsError(code, shownText(message), { hint });
}
