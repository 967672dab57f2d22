import { basename } from 'node:path';
import type { FSWatcher } from 'chokidar';
import * as z from 'zod';
import { variation } from '../../failures/shrink/run-file.ts';
import type { Problem, StudentActions } from '../../report/pages/student-data.ts';
import { type Action, action, type Site } from '../../report/server/site.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { MAX_SEED } from '../../runner/execution/token.ts';
import { problemOf } from './problem.ts';
import type { Project } from './project.ts';
import { RunQueries } from './run-queries.ts';
import { nameOf, studentState } from './student-state.ts';
import { Tester } from './tester.ts';
import { isTestFile, watchFolder } from './watch-folder.ts';

const MORE_SEEDS = 100;

const RUN_NAME = z.strictObject({ test: z.string(), seed: z.int().min(0).max(MAX_SEED) });
const RUN = RUN_NAME.extend({
  variation: variation.extend({ checks: z.literal('course').optional() }).optional(),
  code: z.enum(['reference', 'earlier']).optional(),
});
const PRINTS = z.strictObject({ run: RUN.omit({ code: true }), prints: z.array(z.string()).min(1).max(100) });

/** The page for people who write code. @param open reads the config and lists the tests, at the start and whenever these are saved. */
export function studentSite(open: () => Project): Site {
  let tester = new Tester(open());
  let queries = new RunQueries(tester);
  let configProblems: Problem[] = [];
  /** All that the student has chosen, so that it holds for a new config, too. */
  const choices: (() => unknown)[] = [];
  let watcher: FSWatcher | undefined;
  const { folder, config } = tester.project;

  function reopen(onChange: () => void): void {
    try {
      const next = new Tester(open()).on('change', onChange);
      tester.close();
      [tester, queries, configProblems] = [next, new RunQueries(next), []];
      for (const choose of choices) choose();
    } catch (error) {
      configProblems = [problemOf(error, tester.project)];
    }
    tester.update();
  }

  /** An action that changes which runs are due. */
  function steering<Request>(form: z.ZodType<Request>, steer: (request: Request) => unknown): Action {
    return action(form, (request) => {
      steer(request);
      choices.push(() => steer(request));
      tester.update();
    });
  }

  return {
    name: 'student-page',
    title: `${nameOf(folder)} · labs`,
    subject: folder,
    actions: {
      focus: steering(RUN_NAME.nullable(), (plannedRun) => (tester.grid.focus = plannedRun)),
      watch: steering(z.strictObject({ part: z.string(), isOn: z.boolean() }), ({ part, isOn }) =>
        tester.grid.watch(part, isOn),
      ),
      pause: steering(z.boolean(), (isPaused) => (tester.isPaused = isPaused)),
      moreSeeds: steering(z.string(), (test) => tester.grid.addSeeds(test, MORE_SEEDS)),
      run: action(RUN, (request, signal) => queries.view(request, signal)),
      compare: action(z.tuple([RUN, RUN]), (requests, signal) => queries.compare(requests, signal)),
      shrink: action(RUN, (request, signal) => queries.shrink(request, signal)),
      print: action(PRINTS, ({ run, prints }, signal) => queries.print(run, prints, signal)),
      locals: action(RUN, (request, signal) => queries.locals(request, signal)),
    } satisfies Record<keyof StudentActions, Action>,
    start(onChange) {
      tester.on('change', onChange);
      const ofTests = config.scenarioFiles?.flatMap(({ inputs }) => inputs) ?? [];
      watcher = watchFolder([folder, ...(config.path === undefined ? [] : [config.path]), ...ofTests], (file) => {
        const isOfScenario = tester.project.config.scenarioFiles?.some(({ inputs }) => inputs.includes(file));
        if (file === config.path || isOfScenario || basename(file) === CONFIG_NAME || isTestFile(file))
          reopen(onChange);
        else tester.onSave(file);
      });
      // A save between the first build and this moment would go unnoticed.
      watcher.once('ready', () => tester.update());
    },
    state: () => studentState(tester, configProblems),
    page: (path, signal) => queries.page(path, signal),
    async close() {
      tester.close();
      await watcher?.close();
    },
  };
}
