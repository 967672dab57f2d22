import { statSync } from 'node:fs';
import * as z from 'zod';
import type { GradedRun, GradingActions, GradingState } from '../../report/pages/grading-data.ts';
import { LruCache } from '../../report/server/lru-cache.ts';
import { type Action, action, nothingToShow, type Site } from '../../report/server/site.ts';
import { classPages } from '../pages/class-pages.ts';
import { unitsOf } from '../record/units.ts';
import { lockStateOf, RunFolder } from '../run/run-folder.ts';
import { type GradedClass, gradingState, readGradedClass, runSoFar } from './graded-class.ts';
import { type SandboxedRun, sandboxedRun } from './sandboxed-run.ts';

const POLL_MS = 500;
/** While grading goes on, a pause is this many times as long as the reading before it, so that grading keeps the processor. */
const PAUSE_PER_READING = 10;
const RUNS_MAX = 20;
/** Grading on another computer shows only in the journal. After this time without a result, it is taken to have stopped. */
const SILENCE_MS_MAX = 120_000;

/** The page of a class for its staff. It only reads the run folder. @throws LabsError when the path is no run folder. */
export function classSite(path: string, allowWeaker: boolean): Site {
  const folder = RunFolder.open(path);
  const runs = new LruCache<SandboxedRun>(RUNS_MAX);
  let graded: GradedClass | undefined;
  let state: GradingState = { overview: null, error: null };
  let report: ReadonlyMap<string, string> | undefined;
  let timer: NodeJS.Timeout | undefined;
  let seen: string | undefined;
  let nextReadingMs = 0;

  /** Polls the journal, which may be on another machine's disk. */
  function follow(onChange: () => void): void {
    const startMs = performance.now();
    // The lock is read first, so that a run which has just ended is read with all its results.
    const lock = lockStateOf(folder.path);
    const stats = statSync(folder.journalPath, { throwIfNoEntry: false });
    const isSilent = Date.now() - (stats?.mtimeMs ?? 0) > SILENCE_MS_MAX;
    const hasStopped = lock === 'free' || (lock === 'unknown' && isSilent);
    const version = `${stats?.size} ${stats?.mtimeMs} ${hasStopped}`;
    if (version !== seen && (hasStopped || startMs >= nextReadingMs)) {
      seen = version;
      try {
        graded = readGradedClass(folder.path);
        state = gradingState(graded, { hasStopped });
        report = undefined;
      } catch (error) {
        state = { ...state, error: (error as Error).message };
      }
      onChange();
      nextReadingMs = performance.now() + PAUSE_PER_READING * (performance.now() - startMs);
    }
    timer = setTimeout(follow, POLL_MS, onChange);
  }

  async function failedRun({ key, test }: { key: string; test: string }, signal: AbortSignal): Promise<GradedRun> {
    folder.requireOpen('its runs cannot be repeated');
    const now = graded;
    const entries = now?.results.entries.filter(({ id }) => now.keys.get(id) === key) ?? [];
    const units = unitsOf((now?.folder ?? folder).spec, entries).filter(({ testId }) => testId === test);
    const unit =
      units.find((each) => now?.results.verdictOf(each.key)?.failure) ??
      units.find((each) => now && runSoFar(now.results, each.key)?.failure);
    if (now === undefined || unit === undefined) throw nothingToShow(`this student has no failed run of '${test}'`);
    const page = `run/${unit.key}`;
    const { isAsGraded, note } =
      runs.get(page) ?? runs.set(page, await sandboxedRun(now, unit, { allowWeaker, signal }));
    return { page, isAsGraded, note };
  }

  return {
    name: 'grading-page',
    title: `${folder.spec.course} · ${folder.id}`,
    subject: folder.path,
    actions: { run: action(z.strictObject({ key: z.string(), test: z.string() }), failedRun) } satisfies Record<
      keyof GradingActions,
      Action
    >,
    start: (onChange) => follow(onChange),
    state: () => state,
    page(name) {
      if (name.startsWith('run/')) return runs.get(name)?.html;
      report ??= graded && new Map(classPages(graded.document));
      return report?.get(name);
    },
    close: () => clearTimeout(timer),
  };
}
