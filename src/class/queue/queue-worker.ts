import { randomUUID } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import type { Worker } from 'bullmq';
import { machineTrouble } from '../../base/machine-trouble.ts';
import { IdleWorkers } from '../../runner/execution/idle-workers.ts';
import type { ProcessIsolation } from '../../runner/execution/messages.ts';
import { releaseCache } from '../../runner/submission/cache.ts';
import { PrivateFolder } from '../../runner/submission/private-folder.ts';
import { isDecided, VERDICTS } from '../../runner/verdict/points.ts';
import { BuildBudget } from '../executors/build-budget.ts';
import { asResult, type UnitResult } from '../executors/executor.ts';
import { LabCode } from '../executors/lab-code.ts';
import { UnitWorker } from '../executors/unit-worker.ts';
import { handoutIn, testOfSpec } from '../record/grade-spec.ts';
import type { Unit } from '../record/units.ts';
import { CodeStore } from './code-store.ts';
import type { Connection } from './connect.ts';
import {
  announceWorker,
  brokenKeyOf,
  CHECK_MS,
  givenUpRun,
  LOCK_MS,
  LOST_WORKERS_MAX,
  queueName,
  renewQueue,
  STALLED_CHECK_MS,
  type Tools,
  type UnitJob,
  type UnitJobAnswer,
  type WorkerIdentity,
} from './unit-job.ts';

export interface QueueWorkerOptions {
  connection: Connection;
  tools: Tools;
  /** Number of units that run at the same time. */
  jobs: number;
  /** Folder for the code of the submissions. */
  codeFolder: string;
  isolationOf: (spec: UnitJob['spec']) => ProcessIsolation | undefined;
  onDone: (unit: Unit, done: UnitResult) => void;
  /** Hears why this worker takes no more jobs. It then has to be closed. */
  onBroken: (reason: string) => void;
}

/** The staff's solution on this worker's disk. */
interface Solution {
  folder: PrivateFolder;
  /** Number of its jobs that are running. */
  jobs: number;
}

/** Number of builds that a worker remembers: all labs of the submissions that a grader has under way. */
const BUILDS_KEPT = 100;
/** The rulings on a run that another machine may be able to make. */
const OF_MACHINE = ['machine-error', 'broken-set-up'];
/** The size of the file with which a worker tries its disk: that of a small build. */
const PROBE_BYTES = 1_000_000;

/**
 * Takes units from the queue and runs them in separate processes, because a submission must never reach the process
 * that renews the job's lock.
 */
export class QueueWorker {
  readonly identity: WorkerIdentity = { id: randomUUID(), name: `${hostname()} (process ${process.pid})` };
  readonly #options: QueueWorkerOptions;
  readonly #code: CodeStore;
  readonly #trialCode: CodeStore;
  /** By digest. */
  readonly #solutions = new Map<string, Solution>();
  /** One for each queue whose jobs this machine can run. */
  readonly #workers: Worker<UnitJob, UnitJobAnswer>[];
  readonly #announcing: NodeJS.Timeout;
  #isClosed = false;
  #isBroken = false;
  #running = 0;
  /** Jobs that have been taken from one queue while those of the others use all places. */
  readonly #waiting: (() => void)[] = [];
  readonly #simulators: IdleWorkers;
  readonly #budget = new BuildBudget();
  /** Processes that have loaded a submission's lab and wait for more units of it, oldest first. */
  readonly #idle = new Map<string, UnitWorker>();
  /** Code that has been built, or has failed to build, oldest first. */
  readonly #codes = new Map<string, LabCode>();

  constructor(options: QueueWorkerOptions) {
    this.#options = options;
    const { connection, tools, jobs } = options;
    const { bullmq, redis } = connection;
    this.#simulators = new IdleWorkers(jobs);
    const tell = (error: Error) => connection.tell(error);
    this.#code = new CodeStore(redis);
    this.#trialCode = new CodeStore(redis, true);
    const settings = {
      connection: redis,
      concurrency: jobs,
      lockDuration: LOCK_MS,
      stalledInterval: STALLED_CHECK_MS,
      maxStalledCount: LOST_WORKERS_MAX,
      runRetryDelay: CHECK_MS,
    };
    const simulated = tools.isRealClock ? [] : [{ ...tools, go: undefined }, { ...tools, isNative: false }, tools];
    const queues = [...simulated, { ...tools, isRealClock: tools.isNative }].map(queueName);
    this.#workers = [...new Set(queues)].map((queue) =>
      new bullmq.Worker<UnitJob, UnitJobAnswer>(queue, ({ data }) => this.#inTurn(data), settings).on('error', tell),
    );
    const announce = () => {
      if (redis.status === 'ready') {
        const renewals = this.#workers.map((worker) => renewQueue(redis, worker));
        const heard = redis.get(brokenKeyOf(this.identity)).then((reason) => reason !== null && this.#stop(reason));
        Promise.all([announceWorker(redis, { ...this.identity, ...tools }), heard, ...renewals]).catch(tell);
      }
      this.#removeSolutions().catch(tell);
    };
    redis.on('ready', announce);
    this.#announcing = setInterval(announce, CHECK_MS);
    announce();
  }

  /** Finishes the units that are running, if Redis is there to take their results, and takes no more. */
  async close(): Promise<void> {
    const isLost = this.#options.connection.redis.status !== 'ready';
    await Promise.all(this.#workers.map((worker) => worker.close(isLost)));
    this.#isClosed = true;
    clearInterval(this.#announcing);
    for (const worker of this.#idle.values()) worker.close();
    this.#simulators.close();
    releaseCache();
    this.#idle.clear();
  }

  async #inTurn(job: UnitJob): Promise<UnitJobAnswer> {
    if (this.#running < this.#options.jobs) this.#running++;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      const worker = this.identity;
      if (this.#isBroken || job.failedOn?.includes(worker.id)) return { worker, results: [], isHandedBack: true };
      return await this.#answer(job);
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#running--;
      else next();
    }
  }

  async #answer(job: UnitJob): Promise<UnitJobAnswer> {
    const { codeFolder } = this.#options;
    const worker = this.identity;
    let results: UnitResult[];
    let fault: string | undefined;
    try {
      results = job.isTrial
        ? await this.#try(job)
        : await this.#process(job, await this.#code.fetch(job.unit.submissionDigest, codeFolder));
      fault = results.find(mayLackVerdictHere)?.run.failure?.message;
    } catch (error) {
      const run = givenUpRun(reasonOf(error), worker);
      fault = reasonOf(error);
      results = [job.unit, ...(job.companions ?? [])].map((unit) => asResult(unit, run));
      for (const done of results) this.#options.onDone(job.unit, done);
    }
    if (fault === undefined) return { worker, results };
    const trouble = diskTrouble(codeFolder);
    if (trouble === undefined) return { worker, results, fault };
    this.#stop(trouble);
    return { worker, results: [], fault: trouble, hasStopped: true };
  }

  #stop(reason: string): void {
    if (!this.#isBroken) this.#options.onBroken(reason);
    this.#isBroken = true;
  }

  async #try(job: UnitJob): Promise<UnitResult[]> {
    const digest = job.unit.submissionDigest;
    const solution = this.#solutions.get(digest) ?? { folder: new PrivateFolder('labs-solution-'), jobs: 0 };
    this.#solutions.set(digest, solution);
    solution.jobs++;
    try {
      return await this.#process(job, await this.#trialCode.fetch(digest, solution.folder.path));
    } finally {
      solution.jobs--;
    }
  }

  /** Removes each solution that Redis no longer has, with its builds and processes. A Redis that is gone has none. */
  async #removeSolutions(): Promise<void> {
    for (const [digest, solution] of this.#solutions) {
      const isWanted = this.#options.connection.redis.status === 'ready' && (await this.#trialCode.has(digest));
      if (isWanted || solution.jobs > 0 || this.#solutions.get(digest) !== solution) continue;
      this.#solutions.delete(digest);
      const isOwn = (name: string): boolean => name.startsWith(solution.folder.path);
      for (const name of [...this.#codes.keys()].filter(isOwn)) this.#codes.delete(name);
      for (const name of [...this.#idle.keys()].filter(isOwn)) {
        this.#idle.get(name)?.close();
        this.#idle.delete(name);
      }
      solution.folder.remove();
    }
  }

  /** @param folder that of the job's code; undefined if Redis has lost it. */
  async #process(data: UnitJob, folder: string | undefined): Promise<UnitResult[]> {
    const { unit, spec } = data;
    const { codeFolder } = this.#options;
    if (folder === undefined) return [];
    if (spec.handout && (await this.#code.fetch(spec.handout.digest, codeFolder)) === undefined) return [];
    const staff = handoutIn(spec, (digest) => join(codeFolder, digest));
    if (spec.handout && staff) await this.#code.fetchModules(spec.handout.digest, staff.folder);
    const packages = data.packages && (await this.#code.fetchPackages(data.packages));
    if (data.packages && packages === undefined) return [];
    const { entry } = testOfSpec(spec, unit.testId);
    const name = `${folder} ${entry.name} ${data.packages} ${JSON.stringify(spec)}`;
    // A second run has to confirm a failure in a process that has not seen the first run.
    const known = unit.attempt === 1 ? this.#idle.get(name) : undefined;
    if (known !== undefined) this.#idle.delete(name);
    const worker =
      known ??
      new UnitWorker(
        this.#built(name, new LabCode(folder, entry, { ...spec, budget: this.#budget, staff, packages })),
        spec.limits,
        this.#options.isolationOf(spec),
        this.#simulators,
      );
    const results: UnitResult[] = [];
    for (const each of [unit, ...(data.companions ?? [])]) {
      const done = asResult(each, await worker.run(each));
      this.#options.onDone(each, done);
      results.push(done);
    }
    if (unit.attempt === 1 && !this.#idle.has(name) && !this.#isClosed) this.#keep(name, worker);
    else worker.close();
    return results;
  }

  #built(name: string, fresh: LabCode): LabCode {
    const code = this.#codes.get(name)?.again() ?? fresh;
    this.#codes.set(name, code);
    for (const oldest of [...this.#codes.keys()].slice(0, -BUILDS_KEPT)) this.#codes.delete(oldest);
    return code;
  }

  #keep(name: string, worker: UnitWorker): void {
    this.#idle.set(name, worker);
    for (const [oldest, other] of this.#idle) {
      if (this.#idle.size <= this.#options.jobs) return;
      this.#idle.delete(oldest);
      other.close();
    }
  }
}

function mayLackVerdictHere({ run }: UnitResult): boolean {
  return !isDecided(VERDICTS[run.status]) && OF_MACHINE.some((ruling) => run.rulings?.includes(ruling));
}

/** The reason for which no file can be written into a folder; undefined if one can. */
function diskTrouble(folder: string): string | undefined {
  const probe = join(folder, 'probe');
  try {
    writeFileSync(probe, Buffer.alloc(PROBE_BYTES));
    rmSync(probe);
    return undefined;
  } catch (error) {
    return reasonOf(error);
  }
}

function reasonOf(error: unknown): string {
  return machineTrouble(error)?.message ?? (error instanceof Error ? error.message : String(error));
}
