import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { text as readText } from 'node:stream/consumers';
import { annotate, withoutCommands } from './github-log.ts';
import type { Answers, ListedPart, Outcome } from './messages.ts';
import { startProgram } from './start-program.ts';

type Failure = Extract<Outcome, { verdict: 'failed' }>;

/** A process that plans as `labs test` does, and then makes one round. */
export class LabsProcess {
  readonly #child: ChildProcess;
  readonly #stop: () => void;
  readonly #answers: Answers = {};
  readonly #firstAnswer: Promise<unknown>;
  /** All that the process has printed, once it has ended. */
  readonly #output: Promise<string>;

  constructor(flags: readonly string[], cwd: string) {
    const { child, stop } = startProgram('dist/program/vitest-main.js', flags, { cwd, hasChannel: true });
    this.#child = child;
    this.#stop = stop;
    child.on('message', (answers: Answers) => Object.assign(this.#answers, answers));
    this.#output = Promise.all([readText(child.stdout), readText(child.stderr), once(child, 'close')]).then(
      ([text, errors]) => `${text}${errors}`.trim(),
    );
    this.#firstAnswer = Promise.race([once(child, 'message'), this.#output]);
  }

  get inputs(): readonly string[] {
    return this.#answers.inputs ?? [];
  }

  async parts(): Promise<ListedPart[]> {
    await this.#firstAnswer;
    if (this.#answers.parts !== undefined) return this.#answers.parts;
    const failure = await this.#failure();
    annotate(failure.message, failure.frames[0]);
    throw errorAt(failure);
  }

  /** Notes and warnings go to the console. An error of the round fails each test that is begun. */
  async run(ids: readonly string[], signal: AbortSignal): Promise<Record<string, Outcome>> {
    signal.addEventListener('abort', this.#stop);
    // A worker of Vitest goes on when only the main process is killed.
    process.once('disconnect', this.#stop);
    try {
      await this.parts();
      // If the process has gone, its output tells why.
      this.#child.send(ids, () => {});
      const output = await this.#output;
      signal.throwIfAborted();
      const { outcomes, notBegun } = this.#answers;
      if (outcomes === undefined) {
        const failure = await this.#failure();
        return { ...Object.fromEntries(ids.map((id) => [id, failure])), ...notBegun };
      }
      if (output !== '') console.warn(withoutCommands(output));
      return { ...outcomes, ...notBegun };
    } finally {
      signal.removeEventListener('abort', this.#stop);
      process.off('disconnect', this.#stop);
    }
  }

  async #failure(): Promise<Failure> {
    const output = await this.#output;
    const { signalCode, exitCode } = this.#child;
    const end = exitCode === null || output === '' ? `the process has ended with ${signalCode ?? exitCode}` : '';
    return { verdict: 'failed', message: `${output}\n${end}`.trim(), frames: this.#answers.errorFrames ?? [] };
  }
}

/** An error whose stack has only these places in the student's files. */
export function errorAt({ message: text, frames }: Failure): Error {
  const message = withoutCommands(text);
  const name = 'labs';
  const lines = frames.map(({ method, file, line, column }) => {
    const place = `${file}:${line}:${column}`;
    return `    at ${method === '' ? place : `${method} (${place})`}`;
  });
  // Without `stacks`, Vitest would apply its source map to a file that a unit test imports, and arrive at another line.
  const stacks = frames.map((frame) => ({ ...frame, file: frame.file.replaceAll('\\', '/') }));
  return Object.assign(new Error(message), { name, stack: [`${name}: ${message}`, ...lines].join('\n'), stacks });
}
