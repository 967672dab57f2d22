import { spawnSync } from 'node:child_process';
import { buildId } from '../../../base/build-id.ts';
import { LabsError } from '../../../base/errors.ts';
import { packagePath } from '../../../base/package-path.ts';
import { shownPath } from '../../../base/paths.ts';
import { shownLine } from '../../../base/shown-text.ts';
import { uncaughtErrorIn } from '../../../base/uncaught-error.ts';
import { digestOf, readCachedJson, writeCached } from '../../../runner/submission/cache.ts';
import { stateOf } from '../../../runner/submission/cached-build.ts';
import { folderTree } from '../../../runner/submission/folder-tree.ts';
import type { Survey, SurveyAnswer, SurveyRequest } from '../../selfcheck/survey-main.ts';
import { isRunnable } from './is-runnable.ts';

const CODE_FILE = /\.([cm]?[jt]s|json|go|mod)$/;

/**
 * For each file of a lab, the kinds of value that students may give to the fields which it reads. The lab's solutions run each test
 * once for that, unless the cache has the answer.
 *
 * @throws LabsError if this machine cannot make these runs.
 */
export function surveySolutions(given: SurveyRequest): Survey {
  const solutions = given.solutions.filter(isRunnable);
  const code = solutions.flatMap((folder) => folderTree(folder).files.filter((path) => CODE_FILE.test(path))).sort();
  const states = [...given.sources, ...code].map((path) => stateOf(path));
  const entry = `survey-${digestOf(buildId(), ...given.files.map(({ script }) => script.digest), ...states)}`;
  const kept = readCachedJson(entry) as Survey | undefined;
  if (kept !== undefined) return kept;
  const program = packagePath('dist', 'program', 'survey-main.js');
  const input = JSON.stringify({ ...given, solutions });
  const { status, stdout, stderr } = spawnSync(process.execPath, [program], { input, encoding: 'utf8' });
  const answer: SurveyAnswer = status === 0 ? JSON.parse(stdout) : (uncaughtErrorIn(stderr) ?? 'the process has ended');
  if (typeof answer === 'string') {
    const folders = solutions.map((folder) => shownPath(folder)).join(', ');
    throw new LabsError(
      'bad-solution',
      `cannot run ${folders} to learn which fields the lab needs: ${shownLine(answer)}`,
      {
        hint: 'try the solution with `labs test`, and this computer with `labs doctor`',
      },
    );
  }
  if (answer.isComplete) writeCached(entry, JSON.stringify(answer));
  return answer;
}
