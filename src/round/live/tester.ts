import { EventEmitter, once } from 'node:events';
import { relative, sep } from 'node:path';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import type { Change } from '../../report/pages/student-data.ts';
import { IdleWorkers } from '../../runner/execution/idle-workers.ts';
import { TestRunner } from '../../runner/execution/test-runner.ts';
import { nextSearchSlot, noteSearched } from './idle-search.ts';
import { type LabBuild, labBuild } from './lab-build.ts';
import { problemOf } from './problem.ts';
import type { Project } from './project.ts';
import { comesFirst, isStub, type Lab, plannedRunOf, ResultGrid, type Row, type Slot } from './result-grid.ts';
import { firstUntraced, seekCauses, untraced } from './seek-causes.ts';

/** Time for which somebody waits until a run of the board ends by itself. Then that run is stopped, and repeated later. */
const PATIENCE_MS = 250;
/** Time for which the first run after a save has the processor to itself. A fresh process keeps two cores busy. */
const HEAD_START_MS = 500;
/** A run that takes longer may be stuck. It goes on, but other work no longer waits for it. */
const OVERDUE_MS = 5_000;
/** At most this many runs may be overdue. Each keeps a process and a core. */
const OVERDUE_MAX = 2;

/**
 * Keeps a board up to date: builds the labs after each save, and runs what is due. There is no queue. Whenever
 * something has changed, {@link update} looks for the most urgent work, and emits `change`.
 */
export class Tester extends EventEmitter {
  readonly project: Project;
  readonly grid: ResultGrid;
  readonly running = new Map<Slot, AbortController>();
  building: Lab | undefined;
  change: Change | undefined;
  isPaused = false;
  /** The worker processes, which outlive a save. */
  readonly #workers: IdleWorkers;
  /** Number of workers that the board leaves to questions of the page. */
  #lent = 0;
  /** Tests whose lab a question waits for. */
  readonly #asked: Row[] = [];
  /** The last change of which a run has begun. */
  #begun: Change | undefined;
  readonly #overdue = new Set<Slot>();
  #untilSave = new AbortController();
  #hasHeadStart = false;
  #seeksCauses = false;
  #isClosed = false;

  constructor(project: Project) {
    super();
    this.setMaxListeners(0);
    this.project = project;
    this.grid = new ResultGrid(project.plannedRuns, project.parts, project.rules);
    // A search takes turns with the student's code and the reference.
    this.#workers = new IdleWorkers(Math.max(2, project.jobs), { outlivesEdits: true });
    this.#noteStubs();
  }

  onSave(path: string): void {
    const { grid } = this;
    const file = relative(this.project.folder, path);
    this.change = { file, hasEffect: false, restored: 0 };
    const isEdited = ({ entry }: Lab) => file.split(sep).some((name) => name.startsWith(entry.name));
    grid.labs = [...grid.labs.filter(isEdited), ...grid.labs.filter((lab) => !isEdited(lab))];
    for (const lab of grid.labs) lab.isStale = true;
    this.#noteStubs();
    this.#untilSave.abort();
    this.#untilSave = new AbortController();
    // The compiler gets the processor.
    for (const run of this.running.values()) run.abort();
    this.update();
  }

  update(): void {
    if (this.#isClosed) return;
    const { grid, running, change } = this;
    grid.reschedule();
    const due = this.isPaused ? [] : grid.due().filter(({ row }) => this.#isBuilt(row.lab));
    const [first] = due;
    if (first !== undefined && change !== this.#begun && change?.restored === 0 && !running.has(first)) {
      this.#begun = change;
      void this.#runAlone(first);
    }
    if (!this.#hasHeadStart) {
      const stale = [...this.#asked, grid.find(grid.focus?.test), ...grid.activeRows()].find((row) => row?.lab.isStale);
      if (stale !== undefined && this.building === undefined) void this.#build(stale);
      const waiting = due.filter((each) => !running.has(each));
      const urgent = this.isPaused ? undefined : firstUntraced(grid);
      if (urgent !== undefined) void this.#seekCauses([urgent]);
      // Our build runs beside the course's tests.
      const isBuilding = this.building !== undefined && !(waiting[0] && comesFirst(waiting[0].row));
      const busy = running.size - Math.min(this.#overdue.size, OVERDUE_MAX);
      const free = this.project.jobs - this.#lent - busy - Number(isBuilding) - Number(this.#seeksCauses);
      for (const slot of waiting.slice(0, Math.max(0, free))) void this.#run(slot);
      if (waiting.length === 0 && stale === undefined && busy === 0 && free > 0) this.#useIdleTime();
    }
    this.emit('change');
  }

  /** Today's code of a test, as soon as it is built. @throws LabsError when it does not build. */
  async buildOf(row: Row, signal: AbortSignal): Promise<LabBuild> {
    const { lab } = row;
    this.#asked.push(row);
    try {
      this.update();
      while (!this.#isBuilt(lab)) await once(this, 'change', { signal });
    } finally {
      this.#asked.splice(this.#asked.indexOf(row), 1);
    }
    if (lab.problem === undefined) return known(lab.build, 'build of a lab without a problem');
    throw new LabsError(
      'build-error',
      lab.problem === 'absent' ? `there is no code for ${lab.entry.name} yet` : lab.problem.message,
    );
  }

  /** Takes some workers away from the board for the time of a task. */
  async lend<Result>(count: number, task: () => Promise<Result>): Promise<Result> {
    while (this.#hasHeadStart) await once(this, 'change');
    this.#lent += count;
    const excess = () => [...this.running].slice(Math.max(0, this.project.jobs - this.#lent));
    const impatience = setTimeout(() => {
      for (const [, run] of excess()) run.abort();
    }, PATIENCE_MS);
    try {
      while (excess().length > 0) await once(this, 'change');
      return await task();
    } finally {
      clearTimeout(impatience);
      this.#lent -= count;
      this.update();
    }
  }

  /**
   * Gives a task a runner for a build at once, until the signal ends it.
   *
   * @throws LabsError when the code fails while it is loaded, and the reason of an aborted signal.
   */
  async withRunner<Result>(
    { submission, cache }: LabBuild,
    signal: AbortSignal,
    task: (runner: TestRunner) => Promise<Result>,
  ): Promise<Result> {
    signal.throwIfAborted();
    const { limits } = this.project.config;
    const runner = new TestRunner({ submission, cache, limits, consoleFd: undefined, workers: this.#workers });
    const stop = () => runner.close();
    signal.addEventListener('abort', stop);
    try {
      return await task(runner);
    } finally {
      signal.removeEventListener('abort', stop);
      stop();
      signal.throwIfAborted();
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#untilSave.abort();
    this.#workers.close();
  }

  /** While nothing else is to do, one worker finds the causes of failures, and then searches. */
  #useIdleTime(): void {
    if (this.isPaused || this.#seeksCauses) return;
    const slots = untraced(this.grid);
    if (slots.length > 0) void this.#seekCauses(slots);
    else if (this.running.size === 0) {
      const slot = nextSearchSlot(this.grid, this.project.config.course, this.project.language === 'Go');
      if (slot !== undefined) void this.#run(slot);
    }
  }

  /** @param slots of one lab. */
  async #seekCauses(slots: readonly Slot[]): Promise<void> {
    const build = slots[0]?.row.lab.build;
    if (build === undefined || this.#seeksCauses) return;
    this.#seeksCauses = true;
    const explainer = this.project.explainerOf(build, this.#untilSave.signal);
    await seekCauses(this.grid, slots, { build, explainer, context: this.project.context });
    this.#seeksCauses = false;
    this.update();
  }

  #isBuilt(lab: Lab): boolean {
    return !lab.isStale && lab !== this.building;
  }

  /** The handout's tests are built before their ports, so this cannot wait for a lab's build. */
  #noteStubs(): void {
    for (const lab of this.grid.labs) {
      try {
        lab.notBegun = this.project.notBegun(lab.entry);
      } catch {
        // The build tells of a file that cannot be read.
        lab.notBegun = undefined;
      }
    }
  }

  async #build({ lab, test }: Row): Promise<void> {
    const { change } = this;
    this.building = lab;
    lab.isStale = false;
    try {
      if (isStub(lab)) throw new LabsError('no-entry', `${lab.entry.name} is not begun`);
      const submission = await this.project.load(test, undefined, this.#untilSave.signal);
      const build = labBuild(submission, this.project.cacheFor(submission));
      // Code that is out of date already must not become the code "before the change".
      if (!lab.isStale) this.#adopt(lab, build, change);
    } catch (error) {
      // The update that has asked for this build ends first.
      await nextTurn();
      if (!lab.isStale) this.#noteError(lab, error);
    }
    this.building = undefined;
    this.update();
  }

  #noteError(lab: Lab, error: unknown): void {
    // Code is missed if it has been there, or if the student has named its part.
    const isNamed = this.grid.rows.some((row) => row.lab === lab && this.project.parts?.includes(row.part));
    const isMissed = !isStub(lab) && (lab.build !== undefined || isNamed);
    const isAbsent = error instanceof LabsError && error.code === 'no-entry' && !isMissed;
    lab.problem = isAbsent ? 'absent' : problemOf(error, this.project);
  }

  #adopt(lab: Lab, build: LabBuild, change: Change | undefined): void {
    const hasEffect = lab.build?.code !== build.code;
    const restored = this.grid.adopt(lab, build);
    if (change === undefined) return;
    change.hasEffect ||= hasEffect;
    change.restored += restored;
  }

  async #runAlone(slot: Slot): Promise<void> {
    this.#hasHeadStart = true;
    await Promise.race([this.#run(slot), sleep(HEAD_START_MS)]);
    this.#hasHeadStart = false;
    // A question that has waited gets the process that has just warmed up.
    this.emit('change');
    await nextTurn();
    this.update();
  }

  async #run(slot: Slot): Promise<void> {
    const { lab } = slot.row;
    const build = known(lab.build, 'build of a run that is due');
    const stop = new AbortController();
    this.running.set(slot, stop);
    const patience = setTimeout(() => {
      this.#overdue.add(slot);
      this.update();
    }, OVERDUE_MS).unref();
    try {
      const { run, work } = await this.withRunner(build, stop.signal, (runner) => runner.finish(plannedRunOf(slot)));
      this.grid.note(slot, build, run, work);
      noteSearched(slot, this.grid, this.project.folder);
    } catch (error) {
      if (!stop.signal.aborted) this.#noteError(lab, error);
    }
    clearTimeout(patience);
    this.#overdue.delete(slot);
    this.running.delete(slot);
    this.update();
  }
}
