import { availableParallelism } from 'node:os';
import { LabsError } from '../../base/errors.ts';
import { ResultCache } from '../../execution/result-cache.ts';
import { untestedGoNote } from '../../execution/seeking-races.ts';
import { allowsCache } from '../../plan/allows-cache.ts';
import type { CodeOptions } from '../../plan/options.ts';
import { parseJobs } from '../../plan/parse-count.ts';
import { replayContext } from '../../plan/replay-context.ts';
import { codeFolderOf, openWorkspace, type Workspace } from '../../plan/workspace.ts';
import { loadCode } from '../../round/load-code.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import type { Project } from '../../ui/student/project.ts';
import { explainerFor } from '../explain/explainer-for.ts';
import { lastRunKeeper } from '../last-run.ts';
import { whereToStart } from '../run-tests/not-begun.ts';
import { handoutRuns, planFor } from '../run-tests/plan-for.ts';
import { rulesFor } from '../run-tests/schedule-rules.ts';

export interface ProjectOptions extends CodeOptions {
  seeds?: string;
  jobs?: string;
  editor: string;
}

/** Finds the code and the tests for the student's page. @throws LabsError for a wrong option, or a folder without code. */
export function openProject(names: readonly string[], options: ProjectOptions): Project {
  const { editor, jobs } = options;
  if (!/^[a-z][a-z\d+.-]*$/.test(editor)) {
    throw new LabsError('bad-option', `--editor expects a name such as vscode, cursor or zed, but got '${editor}'`, {
      hint: 'the page opens lines with addresses of the form NAME://file/PATH:LINE',
    });
  }
  const workspace = openWorkspace(options);
  const folder = codeFolderOf(workspace);
  const plan = (wanted: readonly string[]) => planFor(wanted, { ...options, reporter: 'text' }, workspace);
  // Without names, the tests that `labs test` would run come first.
  const named = plan(names);
  const tests = new Set(named.map(({ test }) => test));
  const parts = new Set(named.map(({ test }) => partOf(test.id)));
  const others = plan(['all']).filter(({ test }) =>
    names.length === 0 ? !tests.has(test) : !parts.has(partOf(test.id)),
  );
  return {
    config: workspace.config,
    folder,
    language: workspace.submission.language,
    plannedRuns: [
      ...named,
      ...others,
      ...handoutRuns([...named, ...others], { ...options, reporter: 'text' }, workspace),
    ],
    rules: rulesFor('ui', { ...options, reporter: 'text' }, workspace),
    cacheFor: (submission) => (allowsCache(options) ? new ResultCache(submission, workspace.config.limits) : undefined),
    parts: names.length === 0 ? undefined : [...parts],
    jobs: jobs === undefined ? jobsBesideEditor(workspace) : parseJobs(jobs),
    editor,
    replay: replayContext(options, workspace),
    notes: untestedGoNote(workspace.submission.goVersion, named),
    whereToStart: (lab) =>
      options.with !== undefined || (names.length > 0 && named.some(({ test }) => test.entry === lab))
        ? undefined
        : whereToStart(lab, workspace.submission),
    isStub: (test) => options.with === undefined && workspace.submission.partStubOf?.(test) !== undefined,
    onReport: lastRunKeeper(workspace.submission.folder, options),
    explainerOf: (submission) =>
      explainerFor({ submission, limits: workspace.config.limits, consoleFd: undefined }, options),
    load: async (test, probed) =>
      (await loadCode([{ test, seed: 0 }], { ...options, looks: true, probed }, workspace)).withOwnVariables(),
  };
}

/** The page stays open all day. A worker process takes about 150 MB, and twice as much with servers in Go. */
function jobsBesideEditor({ submission }: Workspace): number {
  return submission.goVersion === undefined ? Math.min(2, availableParallelism()) : 1;
}
