import type { Rule } from '../../base/contract.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import { parseFileOperation, type SharedFolder } from '../../harness/storage/file-operation.ts';
import type { World } from '../../harness/world.ts';
import { evidence, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { FileChange } from '../../testkit/lab-test/observations/job-output.ts';
import type { Difference, Moment } from '../../testkit/lab-test/observations/job-state.ts';
import {
  isOutputName,
  isUsualOutputName,
  keyOf,
  sortedLinesOf,
} from '../../testkit/lab-test/observations/output-files.ts';
import { cut } from '../../testkit/lab-test/observations/queries.ts';
import { oneReducePerKey, stableOutput } from './contract.ts';
import type { OutputChanges } from './output-changes.ts';
import type { TaskLog } from './task-log.ts';

/** A job's output, as the Go script reads it: `sort mr-out* | grep .` */
export class JobOutput {
  readonly #files: SharedFolder;
  /** The last text that was judged, so that a poll of an unchanged output costs little. */
  #judged: { text?: string; isComplete: boolean } = { isComplete: false };
  /** The sorted lines of a sequential run. */
  readonly expected: readonly string[];
  readonly #tasks: TaskLog;
  readonly #changes: OutputChanges;

  constructor(
    files: SharedFolder,
    expected: readonly string[],
    { tasks, changes }: { tasks: TaskLog; changes: OutputChanges },
  ) {
    this.#tasks = tasks;
    this.#changes = changes;
    this.#files = files;
    this.expected = expected;
  }

  /** Is it an output file with a right name, by all that the job has done so far? */
  has(name: string): boolean {
    return this.#changes.publications.isOutput(name);
  }

  /** The output files, unfinished ones included: name → non-empty lines, sorted. */
  read(): Map<string, string[]> {
    return new Map(this.#names.map((name) => [name, sortedLinesOf(this.#files.read(name) ?? '')]));
  }

  /** Is it what a sequential run writes, at this moment? */
  get isComplete(): boolean {
    const text = this.#names.map((name) => this.#files.read(name)).join('\n');
    if (text !== this.#judged.text) {
      const lines = sortedLinesOf(text);
      const isComplete = lines.length === this.expected.length && lines.every((line, i) => line === this.expected[i]);
      this.#judged = { text, isComplete };
    }
    return this.#judged.isComplete;
  }

  /** Its examples are the lines of one key, so that a missing line stands beside the wrong one that has taken its place. */
  get difference(): Difference {
    const { missing, extra, key } = this.#compare();
    const counted = (lines: readonly string[]) => {
      const example = lines.find((line) => line.split(/\s/, 1)[0] === key) ?? lines[0];
      return example === undefined ? undefined : { count: lines.length, example: cut(example) };
    };
    const wrong = extra.find((line) => keyOf(line) === key) ?? (missing.length === 0 ? extra[0] : undefined);
    const file = wrong === undefined ? this.#fileAfterReduce(key) : this.#fileWith(wrong);
    return { lines: this.expected.length, missing: counted(missing), wrong: counted(extra), file };
  }

  #fileWith(line: string): Difference['file'] {
    const [name = ''] = [...this.read()].find(([, lines]) => lines.includes(line)) ?? [];
    const last = this.#changes.lastOf(name);
    return last && { last, holds: cut(line) };
  }

  /** Only the student's code knows the file of a key, so this is the one that the key's reducer has written next. */
  #fileAfterReduce(key: string): Difference['file'] {
    for (const { worker, event, state } of this.#tasks.callsOf('reduce', key).toReversed()) {
      const name = state === 'finished' ? this.#changes.nextWrittenBy(worker, event) : undefined;
      const last = name === undefined ? undefined : this.#changes.lastOf(name);
      if (last !== undefined) return { last, reducer: worker.spec.name, key: cut(key) };
    }
    return undefined;
  }

  /**
   * @param property the property that does not hold if the output is not that of a sequential run.
   * @throws PropertyViolated unless the output is complete and right.
   */
  expectRight(moment: Moment, property: Rule): void {
    if (this.isComplete) return;
    this.#expectKeysApart(moment);
    const { key } = this.#compare();
    throw new PropertyViolated(property, {
      kind: 'wrong-output',
      moment,
      output: this.difference,
      subject: key,
      evidence: this.#tasks.lastBegun('reduce', key),
    });
  }

  get #names(): string[] {
    return this.#changes.publications.outputsAmong(this.#files.names());
  }

  #expectKeysApart(moment: Moment): void {
    const seen = new Map<string, string>();
    for (const [name, lines] of this.read()) {
      for (const line of lines) {
        const key = keyOf(line);
        const first = seen.get(key);
        if (first !== undefined) {
          throw new PropertyViolated(oneReducePerKey, {
            kind: 'key-twice',
            moment,
            key: cut(key),
            first,
            second: name,
            count: lines.filter((each) => keyOf(each) === key).length,
            subject: key,
            evidence: this.#tasks.lastBegun('reduce', key),
          });
        }
        seen.set(key, name);
      }
    }
  }

  #compare(): { missing: string[]; extra: string[]; key: string } {
    const found = new Set([...this.read().values()].flat());
    const missing = this.expected.filter((line) => !found.has(line));
    const wanted = new Set(this.expected);
    const extra = [...found].filter((line) => !wanted.has(line));
    return { missing, extra, key: keyOf(missing[0] ?? extra[0] ?? '') };
  }
}

interface Publication {
  worker: SimNode;
  atMs: number;
  event: number;
  lines: readonly string[];
}

/**
 * Watches every output file from the rename that publishes it. No task may publish another output than the first time;
 * a slow worker publishes the same one again. It must observe the world after `files`, which carry an operation out, and
 * after the output's changes.
 */
export function watchPublished(world: World, files: SharedFolder, output: JobOutput): Observer {
  const publications = new Map<string, Publication>();

  /** @throws PropertyViolated if the file has been published. */
  function expectUnpublished(name: string, node: SimNode, change: FileChange): void {
    const before = publications.get(name);
    if (before === undefined || !output.has(name)) return;
    const { worker, atMs, event, lines } = before;
    throw new PropertyViolated(stableOutput, {
      kind: 'file-changed',
      name,
      completed: { node: worker.spec.name, event, atMs, lines: lines.length },
      node: node.spec.name,
      change,
      event: world.event,
      evidence: [
        evidence('before', { node: worker, event }, { kind: 'published-file', file: name }),
        evidence('mistake', { node, event: world.event }, { kind: 'changed-published-file', file: name, change }),
      ],
    });
  }

  function publish(worker: SimNode, name: string): void {
    const text = output.has(name) ? files.read(name) : undefined;
    if (text === undefined) return;
    const lines = sortedLinesOf(text);
    if (publications.get(name)?.lines.join('\n') !== lines.join('\n'))
      expectUnpublished(name, worker, { does: 'replace', lines: lines.length });
    publications.set(name, { worker, atMs: world.nowMs, event: world.event, lines });
  }

  return {
    device: 'files',
    onRequest(worker, _requestId, method, args) {
      // The worker was killed before the operation began.
      if (!worker.isAlive) return;
      const { operation, first, second, at } = parseFileOperation(method, args);
      // Whoever opened the file earlier may write the same into it: that changes nothing.
      if ((operation === 'write' && at === undefined) || operation === 'remove')
        expectUnpublished(first, worker, { does: operation });
      if (operation !== 'rename') return;
      // A file that moves on from an unusual name to that of an output was only waiting to be published.
      const wasWaiting = !isUsualOutputName(first) && isOutputName(second);
      if (second !== first && !wasWaiting) expectUnpublished(first, worker, { does: operation, to: cut(second) });
      publish(worker, second);
    },
  };
}
