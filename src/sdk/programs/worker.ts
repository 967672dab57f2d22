import type { FileSystem, KeyValue, RunWorker } from '../mapreduce.ts';
import type { NodeRuntime, Program, ProgramFactory } from '../runtime.ts';
import { APPLICATIONS, type ApplicationName, type Disturbance } from './applications.ts';
import { makePeer } from './peers.ts';

export type TaskKind = 'map' | 'reduce';

export interface WorkerOptions {
  /** The coordinator's node id. */
  coordinator: number;
  pid: number;
  application: ApplicationName;
  /** Calls of these kinds go on only when the harness calls `release` with the kind. */
  holds: readonly TaskKind[];
}

/**
 * A worker's process. The harness sees every call of map and reduce as the topics `map-begin`, `map-end`,
 * `reduce-begin` and `reduce-end`, with the file's name or the key.
 */
export function workerProgram(exports: { runWorker: RunWorker }): ProgramFactory {
  return (runtime: NodeRuntime<WorkerOptions>): Program => {
    const { coordinator, pid, application, holds } = runtime.options;
    const { map, reduce, disturbMap, disturbReduce } = APPLICATIONS[application];
    const gates = new Map(holds.map((kind) => [kind, makeGate()]));

    async function observed<T>(
      kind: TaskKind,
      name: string,
      disturb: Disturbance | undefined,
      compute: () => T,
    ): Promise<T> {
      runtime.observe(`${kind}-begin`, name);
      await gates.get(kind)?.opened;
      await disturb?.(name, runtime);
      const result = compute();
      runtime.observe(`${kind}-end`, name);
      return result;
    }

    const work = exports.runWorker({
      coordinator: makePeer(runtime, coordinator),
      pid,
      files: sharedFileSystem(runtime),
      map(fileName, content): Promise<KeyValue[]> {
        requireTexts('map', [fileName, content]);
        return observed('map', fileName, disturbMap, () => map(fileName, content));
      },
      reduce(key, values): Promise<string> {
        requireTexts('reduce', [key]);
        if (!Array.isArray(values)) throw new TypeError(`reduce needs an array of strings, not ${typeof values}`);
        requireTexts('reduce', values);
        return observed('reduce', key, disturbReduce, () => reduce(key, values));
      },
    });
    Promise.resolve(work).then(() => runtime.exit(0), runtime.fail);
    return {
      onRpc(method) {
        throw new Error(`a worker has no RPC methods, and so no '${method}'`);
      },
      onCall(method, [kind]) {
        if (method !== 'release') throw new Error(`a worker has no method '${method}'`);
        gates.get(kind as TaskKind)?.open();
      },
    };
  };
}

function makeGate(): { opened: Promise<void>; open(): void } {
  let open = () => {};
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { opened, open };
}

function requireTexts(name: string, values: readonly unknown[]): void {
  for (const value of values) {
    if (typeof value === 'string') continue;
    const isPromise = typeof (value as PromiseLike<unknown> | null | undefined)?.then === 'function';
    throw new TypeError(`${name} needs strings, not ${isPromise ? 'a promise: await it first' : typeof value}`);
  }
}

/**
 * The shared directory as a submission sees it. A wrong file name is refused here, so that the stack shows the caller.
 */
function sharedFileSystem(runtime: Pick<NodeRuntime, 'request'>): FileSystem {
  const operation =
    <Args extends unknown[], Result>(name: string, check: (...args: Args) => string[]) =>
    async (...args: Args): Promise<Result> => {
      const caller = new Error();
      const answer = runtime.request(name, check(...args));
      try {
        return ((await answer) ?? undefined) as Result;
      } catch (error) {
        // The answer arrives in a later step, whose stack has none of the student's frames.
        throw Object.assign(error as Error, { stack: `${caller.stack}`.replace(/.*/, () => `${error}`) });
      }
    };
  return {
    read: operation('read', (name) => [fileName(name)]),
    write: operation('write', (name, content) => {
      if (typeof content !== 'string')
        throw new TypeError(`write needs the content as a string, not ${typeof content}`);
      return [fileName(name), content];
    }),
    rename: operation('rename', (from, to) => [fileName(from), fileName(to)]),
    remove: operation('remove', (name) => [fileName(name)]),
    list: operation('list', () => []),
  };
}

const MAX_NAME_CHARS = 200;

function fileName(name: unknown): string {
  if (typeof name !== 'string') throw new TypeError(`a file name must be a string, not ${typeof name}`);
  if (name === '' || name === '.' || name === '..' || /[/\\\0]/.test(name) || name.length > MAX_NAME_CHARS) {
    throw new TypeError(`${JSON.stringify(name.slice(0, 80))} is not a plain file name: there are no subdirectories`);
  }
  return name;
}
