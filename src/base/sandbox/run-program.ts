import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { killedFromOutside, lackedMemory, troubleIn } from '../machine-trouble.ts';
import { killEach, watchProcess } from './process-tree.ts';
import { isFromOutside, programCommand, type Sandbox, type SandboxedProgram, signalBehind } from './sandbox.ts';

/** Beside the limits of its processes. */
export interface RunLimits {
  /** Real time: on a busy machine a program waits longer than it works. */
  realMs: number;
  /** Of its standard output. */
  outputBytes: number;
}

/**
 * The reason for a program's early end. `not-started`: the machine had no process for it. `stopped`: the machine was too
 * busy or too full for it, or a signal from outside ended it. That says nothing about its input. `limit`: it reached a limit of its
 * own, or crashed.
 */
export type ProgramFault = 'not-started' | 'stopped' | 'limit';

/** A program that did not come to its end. The message follows the program's name: "the compiler …". */
export class ProgramFailed extends Error {
  override name = 'ProgramFailed';
  readonly fault: ProgramFault;

  constructor(fault: ProgramFault, message: string, cause?: unknown) {
    super(message, { cause });
    this.fault = fault;
  }
}

const SAID_CHARS_MAX = 600;
const TIME_CHECKS = 10;

/**
 * Runs a program in a sandbox to its end.
 *
 * @param input its standard input, whole.
 * @returns its standard output.
 * @throws ProgramFailed when it reaches a limit, or ends with anything but 0.
 */
export async function runProgram(
  sandbox: Sandbox,
  program: SandboxedProgram & RunLimits,
  input: string,
): Promise<Buffer> {
  const { limits, realMs, outputBytes } = program;
  const { file, args, env } = programCommand(sandbox, program);
  // A group of its own, so that whatever it has started ends with it.
  const child = spawn(file, args, { env: { PATH: process.env.PATH, ...env }, detached: true });
  const { pid } = child;
  // A program that has not started may have no pipes.
  if (pid === undefined) {
    const [error] = (await once(child, 'error')) as [Error];
    throw new ProgramFailed('not-started', `does not start: ${error.message}`, error);
  }
  watchProcess(child);
  let reason: ProgramFailed | undefined;
  const end = (fault: ProgramFault, why: string) => {
    reason ??= new ProgramFailed(fault, why);
    killEach([-pid]);
  };
  const output: Buffer[] = [];
  let length = 0;
  child.stdout.on('data', (chunk: Buffer) => {
    length += chunk.length;
    if (length <= outputBytes) output.push(chunk);
    else end('limit', `gave more than ${outputBytes / 1e6} MB`);
  });
  let said = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    said = (said + text).slice(-SAID_CHARS_MAX);
  });
  // It may end before it has read everything: how it ended tells more.
  child.stdin.on('error', () => {});
  child.stdin.end(input);
  // A single timer would be due at once after Ctrl-Z, or when a laptop wakes up.
  let checks = 0;
  const patience = setInterval(() => {
    if (++checks === TIME_CHECKS) end('stopped', `took longer than ${realMs / 1_000} s`);
  }, realMs / TIME_CHECKS);
  return new Promise((resolve, reject) => {
    const fail = (fault: ProgramFault, message: string, cause?: unknown) =>
      reject(new ProgramFailed(fault, message, cause));
    child.once('close', (code, signal) => {
      clearInterval(patience);
      if (reason === undefined && code === 0) return resolve(Buffer.concat(output));
      const how = signal ?? signalBehind(code) ?? `exit code ${code}`;
      if (how === 'SIGXCPU') return fail('limit', `used more than ${limits.cpuS} s of CPU time`);
      if (said.startsWith('prlimit: '))
        return fail('not-started', `cannot get its limits, since ulimit is lower: ${said.trim()}`);
      if (lackedMemory(said) !== undefined) return fail('limit', `used more than ${limits.dataMb} MB of memory`);
      if (reason !== undefined) return reject(reason);
      const trouble = troubleIn(said) ?? (isFromOutside(how) ? killedFromOutside(how) : undefined);
      const fault = trouble === undefined ? 'limit' : 'stopped';
      fail(fault, `ended with ${how}${said === '' ? '' : `: ${said.trim()}`}`, trouble);
    });
  });
}
