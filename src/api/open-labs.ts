import { dirname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type CommandOptions, flagsOf } from './command-options.ts';
import { annotate, withoutCommands } from './github-log.ts';
import { errorAt, LabsProcess } from './labs-process.ts';
import type { Outcome } from './messages.ts';
import type { TestMeta } from './watch-labs.ts';

export { watchLabs } from './watch-labs.ts';
export type { CommandOptions };

/** A test, a suite or a file of Vitest. */
export interface VitestTask {
  readonly name: string;
  readonly mode: string;
  readonly tasks?: readonly VitestTask[];
}

/** What `run` needs of the context that Vitest gives to a test. */
export interface VitestContext {
  readonly task: { readonly file: VitestTask; readonly meta?: object };
  readonly signal: AbortSignal;
  skip(reason: string): void;
}

/** Use it as in `test.for(testsOf('2A'))('%s', run)`. */
export interface Labs {
  /** The ids of a part's tests and scenarios. @param part such as `2A` or `raft/election`. */
  testsOf(this: void, part: string): string[];
  /** Passes, fails or skips a test. The first call runs all tests that Vitest has chosen, so it takes all the time. */
  run(this: void, id: string, context: VitestContext): Promise<void>;
}

const NO_TESTS = 'this part has no tests here';

/**
 * Finds the tests of a workspace, for Vitest.
 *
 * @param testFileUrl `import.meta.url`. The code is looked for in this file's folder, and `cwd` is relative to it.
 * @throws if an option or the config is wrong, or a scenario does not load.
 */
export async function openLabs(testFileUrl: string, options: CommandOptions = {}): Promise<Labs> {
  if (typeof testFileUrl !== 'string' || !testFileUrl.startsWith('file:'))
    throw new TypeError(`openLabs expects import.meta.url as its first argument, but got ${shown(testFileUrl)}`);
  if (typeof options !== 'object' || options === null)
    throw new TypeError(`openLabs expects options such as { seeds: 10 }, but got ${shown(options)}`);
  const folder = dirname(fileURLToPath(testFileUrl));
  const cwd = resolve(folder, options.cwd ?? '.');
  const flags = flagsOf('openLabs', { ...options, cwd });
  const first = new LabsProcess(flags, cwd);
  const parts = await first.parts();
  const listed = new Set(parts.flatMap(({ tests }) => tests));
  const rounds = new Map<string, Promise<Record<string, Outcome>>>();
  const annotated = new Set<string>();

  function startRound(id: string, { task, signal }: VitestContext): void {
    const ids = [...new Set([id, ...chosenIn(task.file)])].filter((each) => listed.has(each) && !rounds.has(each));
    // Only a test whose title is not its id needs a further round.
    const labs = rounds.size === 0 ? first : new LabsProcess(flags, cwd);
    const round = labs.run(ids, signal).finally(() => {
      const labsInputs = labs.inputs.filter((path) => !`${path}${sep}`.startsWith(`${folder}${sep}`));
      if (labsInputs.length > 0) Object.assign(task.meta ?? {}, { labsInputs } satisfies TestMeta);
    });
    for (const each of ids) rounds.set(each, round);
  }

  return {
    testsOf(name) {
      const part = parts.find((each) => each.id === name || each.name === name);
      // Vitest fails a suite without tests.
      if (part !== undefined) return part.tests.length > 0 ? [...part.tests] : [NO_TESTS];
      throw new Error(`this course has no part ${shown(name)}; it has ${parts.map(({ id }) => id).join(', ')}`);
    },
    async run(id, context) {
      if (id === NO_TESTS) return context.skip('hidden tests run only in grading');
      if (!listed.has(id) || context?.task === undefined)
        throw new TypeError("run expects a test's id and Vitest's context, as in test.for(testsOf('2A'))('%s', run)");
      if (!rounds.has(id)) startRound(id, context);
      const outcome = (await rounds.get(id))?.[id];
      if (outcome === undefined) throw new Error(`the test ${id} no longer exists`);
      if (outcome.verdict === 'skipped') context.skip(withoutCommands(outcome.reason));
      if (outcome.verdict !== 'failed') return;
      // Tests with one cause have the same message.
      if (!annotated.has(outcome.message)) annotate(outcome.message, outcome.frames[0]);
      annotated.add(outcome.message);
      throw errorAt(outcome);
    },
  };
}

/** The titles of the tests that are left after `-t`, `.only` and `.skip`. */
function chosenIn({ name, mode, tasks }: VitestTask): string[] {
  if (mode === 'skip' || mode === 'todo') return [];
  return tasks?.flatMap(chosenIn) ?? [name];
}

function shown(value: unknown): string {
  return typeof value === 'string' ? `'${value}'` : String(JSON.stringify(value));
}
