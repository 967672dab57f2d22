import { fork } from 'node:child_process';
import { once } from 'node:events';
import { totalmem } from 'node:os';
import { LabsError } from '../../base/errors.ts';
import {
  lackedMemory,
  lacksProcesses,
  MachineTrouble,
  scarceAddresses,
  scarcity,
  troubleIn,
} from '../../base/machine-trouble.ts';
import { packagePath } from '../../base/package-path.ts';
import { watchProcess } from '../../base/sandbox/process-tree.ts';
import { type Answer, resultOf } from '../../base/sandbox/sandboxed-script.ts';
import type { CheckFileOptions, Report } from './report.ts';

export interface CheckQuestion {
  file: string;
  options: CheckFileOptions;
}

/** The share of the machine's memory that the heap may take. */
const HEAP_SHARE = 0.7;
/** Nearly all that a reader makes stays, so a large young generation saves copying. */
const SEMI_SPACE_MB = 64;

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Checks a large history in a process of its own. Node limits its heap to 4 GB whatever the machine has, and aborts when an
 * allocation fails, also in a thread.
 *
 * @returns the outcome `unknown` if the machine refuses memory.
 * @throws LabsError for a file that cannot be judged, or that is too large for the heap.
 */
export async function checkApart(question: CheckQuestion): Promise<Report> {
  const machineBytes = Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
  const heapMb = Math.floor((HEAP_SHARE * machineBytes) / 2 ** 20);
  // A shell names the output of a command by its descriptor: `labs check <(zcat history.edn.gz)`.
  const named = Number(/^\/(?:dev|proc\/self)\/fd\/(\d{1,4})$/.exec(question.file)?.[1] ?? 0);
  const others = Array.from({ length: named - 2 }, (_, i) => (i + 3 === named ? named : 'ignore'));
  const child = fork(packagePath('dist', 'program', 'check-main.js'), [JSON.stringify(question)], {
    execArgv: [`--max-old-space-size=${heapMb}`, `--max-semi-space-size=${SEMI_SPACE_MB}`, ...process.execArgv],
    stdio: ['inherit', 'inherit', 'pipe', ...others, 'ipc'],
  });
  watchProcess(child);
  let [answer, said] = [undefined as Answer | undefined, ''];
  child.on('message', (message: Answer) => {
    answer = message;
  });
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    said += text;
  });
  const passOn = (signal: NodeJS.Signals) => {
    child.kill(signal);
    process.kill(process.pid, signal);
  };
  for (const signal of SIGNALS) process.once(signal, passOn);
  const [, signal] = await once(child, 'close').finally(() => {
    for (const each of SIGNALS) process.off(each, passOn);
  });
  const limit = scarceAddresses();
  const lacked = lackedMemory(said);
  if (answer === undefined && limit === undefined && lacked === 'heap') {
    throw new LabsError('history-too-large', 'the history does not fit into the memory available to labs', {
      hint: 'a check takes up to ten times the size of the file: use a larger computer, or record a shorter test',
    });
  }
  const isShort =
    answer === undefined
      ? signal === 'SIGKILL' || (signal !== null && limit !== undefined) || lacked !== undefined
      : 'result' in answer && answer.result === null;
  if (isShort && !lacksProcesses()) {
    const remedy = limit === undefined ? 'use a larger computer' : `${limit.message}; lift that limit`;
    const reason = `the history does not fit into the memory: a check takes up to ten times the size of the file\n${remedy}, or record a shorter test`;
    const name = question.file === '-' ? 'standard input' : question.file;
    return { name, outcome: 'unknown', anomaly: undefined, reason, witness: [] };
  }
  if (answer !== undefined && !isShort) return resultOf(answer) as Report;
  const trouble = troubleIn(said)?.toJSON() ?? scarcity();
  throw trouble ? new MachineTrouble(trouble) : new Error(`the process that checks the history has ended: ${said}`);
}
