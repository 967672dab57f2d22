import { LabsError } from '../../base/errors.ts';
import { ResultCache } from '../../execution/result-cache.ts';
import { untestedGoNote } from '../../execution/seeking-races.ts';
import { KeptExplanations } from '../../failures/explain/kept-explanations.ts';
import { allowsCache } from '../../plan/allows-cache.ts';
import { makePlan } from '../../plan/make-plan.ts';
import { notBegun } from '../../plan/not-begun.ts';
import type { CodeOptions } from '../../plan/options.ts';
import { runsOf } from '../../plan/plan.ts';
import { replayContext } from '../../plan/replay-context.ts';
import { codeFolderOf } from '../../plan/workspace.ts';
import { loadCode } from '../../round/load-code.ts';
import { withStandIns } from '../../round/stand-ins.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import type { Project } from '../../ui/student/project.ts';
import { explainerFor } from '../explain/explainer-for.ts';
import { lastRunKeeper } from '../last-run.ts';

export interface ProjectOptions extends CodeOptions {
  seeds?: string;
  jobs?: string;
  editor: string;
}

/** Finds the code and the tests for the student's page. @throws LabsError for a wrong option, or a folder without code. */
export function openProject(names: readonly string[], options: ProjectOptions): Project {
  const { editor } = options;
  if (!/^[a-z][a-z\d+.-]*$/.test(editor)) {
    throw new LabsError('bad-option', `--editor expects a name such as vscode, cursor or zed, but got '${editor}'`, {
      hint: 'the page opens lines with addresses of the form NAME://file/PATH:LINE',
    });
  }
  const plan = makePlan('ui', names, options);
  const { workspace } = plan;
  const { code, rules, jobs, reuse } = plan.settings;
  const named = plan.tests.filter(({ isRequired }) => isRequired);
  return {
    config: workspace.config,
    folder: codeFolderOf(workspace),
    language: workspace.submission.language,
    plannedRunsAfter: (errors) => runsOf(withStandIns(plan, errors)),
    rules,
    cacheFor: (submission) => (reuse.results ? new ResultCache(submission, workspace.config.limits) : undefined),
    parts: named.length === 0 ? undefined : [...new Set(named.map(({ test }) => partOf(test.id)))],
    jobs,
    editor,
    replay: replayContext(code, workspace),
    notes: untestedGoNote(workspace.submission.goVersion, runsOf(plan)),
    notBegun(lab) {
      const ofLab = (tests: typeof plan.tests) => runsOf({ tests: tests.filter(({ test }) => test.entry === lab) });
      const runs = ofLab(named);
      return notBegun(runs.length > 0 ? runs : ofLab(plan.tests), runs.length > 0 ? names : [], options, workspace);
    },
    onReport: lastRunKeeper(workspace.submission.folder, code),
    explainerOf: (submission) =>
      explainerFor(
        { submission, limits: workspace.config.limits, consoleFd: undefined },
        new KeptExplanations(submission, allowsCache(code), workspace.config.hints),
      ),
    load: async (test, probed, signal) =>
      (await loadCode([{ test, seed: 0 }], { ...code, probed, signal }, workspace)).withOwnVariables(),
  };
}
