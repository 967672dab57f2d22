import { known } from '../../base/assert.ts';

/** Tasks for the same code. Its workers run nothing else. */
export interface TaskGroup<Task, Result> {
  /** In the order in which they begin. Tasks that have not begun can be taken out of the list. */
  readonly tasks: Task[];
  startWorker(): PoolWorker<Task, Result>;
}

interface PoolWorker<Task, Result> {
  run(task: Task): Promise<Result>;
  /** Ends the worker, also in the middle of a task. */
  close(): void;
}

/** Runs tasks in several workers at a time. */
export class WorkerPool {
  readonly #jobs: number;
  readonly #workers = new Set<{ close(): void }>();
  #isClosed = false;

  /** @param jobs number of workers that run at the same time. */
  constructor(jobs: number) {
    this.#jobs = jobs;
  }

  /**
   * Runs all tasks. Groups take turns; when fewer are left than workers, the workers help each other.
   *
   * @param onResult awaited before its worker goes on.
   * @param isWanted asked just before a task begins. A task that is not wanted is left out.
   * @throws the first error of a worker or of `onResult`, which closes the pool.
   */
  async run<Task, Result>(
    groups: readonly TaskGroup<Task, Result>[],
    onResult: (task: Task, result: Result) => void | Promise<void>,
    isWanted: (task: Task) => boolean = () => true,
  ): Promise<void> {
    const crews = groups.map((group) => ({ group, begun: 0, workers: 0 }));
    const errors: unknown[] = [];
    const work = async () => {
      for (let crew = nextCrew(crews); crew !== undefined && !this.#isClosed; crew = nextCrew(crews)) {
        const worker = crew.group.startWorker();
        this.#workers.add(worker);
        crew.workers++;
        try {
          while (tasksLeft(crew) > 0 && !this.#isClosed) {
            const task = known(crew.group.tasks[crew.begun++], 'task');
            if (!isWanted(task)) continue;
            const result = await worker.run(task);
            if (!this.#isClosed) await onResult(task, result);
          }
        } catch (error) {
          errors.push(error);
          this.close();
        } finally {
          crew.workers--;
          worker.close();
          this.#workers.delete(worker);
        }
      }
    };
    await Promise.all(Array.from({ length: this.#jobs }, work));
    if (errors.length > 0) throw errors[0];
  }

  /** Ends everything that runs. Nothing more is reported. */
  close(): void {
    this.#isClosed = true;
    for (const worker of this.#workers) worker.close();
  }
}

/** A group with the number of its tasks that have begun, and of its workers. */
interface Crew<Task, Result> {
  group: TaskGroup<Task, Result>;
  begun: number;
  workers: number;
}

/** The group to work on next: one without a worker, or else the one with the most tasks left per worker. */
function nextCrew<Task, Result>(crews: readonly Crew<Task, Result>[]): Crew<Task, Result> | undefined {
  const open = crews.filter((crew) => tasksLeft(crew) > 0);
  const untouched = open.find(({ workers }) => workers === 0);
  return untouched ?? open.sort((a, b) => tasksLeft(b) / b.workers - tasksLeft(a) / a.workers)[0];
}

function tasksLeft<Task, Result>({ group, begun }: Crew<Task, Result>): number {
  return group.tasks.length - begun;
}
