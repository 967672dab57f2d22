import { PRINTED_CHARS_MAX } from '../../../harness/nodes/effects/format.ts';
import { patternOf } from '../build/go-test/test-arguments.ts';
import type { FoundProgram } from '../build/go-test/test-programs.ts';
import { MachineRecorder } from '../noted-run/machine-recorder.ts';
import { isReading } from '../wasm/console-line.ts';
import type { ReadReal } from '../wasm/files/file-system.ts';
import { unstartedProgram } from '../wasm/go-host.ts';
import type { Command, Executable } from '../wasm/machine/go-process.ts';
import { Machine, OWN_NAME } from '../wasm/machine/machine.ts';
import { limitBehindPath, modulePathIn } from '../wasm/machine/machine-limits.ts';
import { type Print, TestReports } from '../wasm/machine/test-reports.ts';
import type { BinaryRun, FromGoWorker, GoOn } from './messages.ts';

/** The ways out of the process that runs a binary. */
export interface BinaryHost {
  /** Sends a message to the parent, and resolves to its answer. */
  tell(message: FromGoWorker): Promise<GoOn | undefined>;
  readReal: ReadReal;
  readCode(codePath: string): Buffer;
  onEvent(): void;
}

/** Real time after which the parent gets the output, and a sign of life. */
const MESSAGE_EVERY_MS = 50;
/** The characters that a piece of output counts for, beside its text. */
const PIECE_CHARS = 40;
/** The reports at which a record ends. */
const ENDINGS = ['fail', 'panic', 'exiting'];

/** A worker outlives edits. It keeps a test binary and the programs of its servers, with hooks and without. */
const EXECUTABLES_MAX = 6;

/** By the file of the module. The one that was used last is last. */
const executables = new Map<string, Executable>();

/** Runs a test binary on a machine of its own. The last message has its end. */
export async function runBinary(run: BinaryRun, host: BinaryHost): Promise<void> {
  const { codePath, folder, args, env, limitMs, judged, subtest, limits, records, ...options } = run;
  const programs = new Map<string, FoundProgram>();
  const reports = new TestReports(judged ?? '', subtest);
  const recorder = records && new MachineRecorder(records === 'steps');
  const output = new Output();
  const modulePath = modulePathIn(`/${run.module.name}`, host.readReal);
  const startCpu = process.cpuUsage();
  let toldAtMs = 0;
  const tell = (message: Omit<FromGoWorker, 'prints'>) => host.tell({ ...message, prints: output.take() });
  const machine: Machine = new Machine({
    ...options,
    observer: recorder,
    limitMs: limitMs || Number.POSITIVE_INFINITY,
    extraBytesMax: limits && 2 * limits.memoryMb * 2 ** 20,
    async load(path) {
      const program = programs.get(path) ??
        (await tell({ needs: path }))?.program ?? { refusal: 'no such file or directory' };
      programs.set(path, program);
      if ('codePath' in program) return executableOf(program.codePath, host);
      reports.hear(machine.moment, ['lacks', `the program ${path.slice(path.lastIndexOf('/') + 1)}`]);
      return program.refusal;
    },
    readReal: host.readReal,
    onMissing(path) {
      const limit = limitBehindPath(path, modulePath);
      if (limit !== undefined) reports.hear(machine.moment, ['lacks', limit]);
    },
    beforeEvent() {
      host.onEvent();
      if (performance.now() - toldAtMs < MESSAGE_EVERY_MS) return undefined;
      const { user, system } = process.cpuUsage(startCpu);
      if (limits !== undefined && user + system > 1e6 * limits.cpuS) machine.stop('out-of-cpu-time');
      const failed = reports.report.failure && { failed: reports.report };
      return tell({ ...failed, virtualMs: machine.moment.atMs }).then(async (answer) => {
        if (answer?.wantsGoroutines) await tell({ goroutines: machine.firstGoroutines() });
        toldAtMs = performance.now();
      });
    },
  });
  const print = (text: string, isFramework = false) => {
    if (isReading(text)) return recorder?.onPrint(text);
    output.add(reports.onPrint({ ...machine.moment, text, isFramework }));
    if (!isFramework) recorder?.onPrint(text);
  };
  const report: Command['report'] = (words) => {
    if (words[0] === 'output') print(words[1] ?? '', true);
    if (ENDINGS.includes(words[0] ?? '')) recorder?.finish(machine.moment.atMs);
    if (words[0] === 'stack') toldAtMs = Number.NEGATIVE_INFINITY;
    if (words[0] === 'start') return judged && [patternOf([subtest ?? judged]), OWN_NAME, ...args].join('\n');
    return reports.hear(machine.moment, words);
  };
  const executable = executableOf(codePath, host);
  const end = await machine.run({ executable, path: `${folder}.test`, args, env, folder, print, report });
  void tell({ end: { ...end, report: reports.report, record: recorder?.finish(end.nowMs) } });
}

/** The output between two messages. Beyond a limit it is dropped, and that of package testing has a limit of its own. */
class Output {
  #prints: Print[] = [];
  #chars = { framework: 0, code: 0 };

  add(print: Print): void {
    const writer = print.isFramework ? 'framework' : 'code';
    const text = print.text.slice(0, Math.max(0, PRINTED_CHARS_MAX - this.#chars[writer]));
    if (text === '') return;
    const last = this.#prints.at(-1);
    const goesOn = last?.event === print.event && !last.isFramework && !print.isFramework;
    if (goesOn) last.text += text;
    else this.#prints.push({ ...print, text });
    this.#chars[writer] += text.length + (goesOn ? 0 : PIECE_CHARS);
  }

  take(): Print[] {
    this.#chars = { framework: 0, code: 0 };
    return this.#prints.splice(0);
  }
}

function executableOf(codePath: string, { readCode }: BinaryHost): Executable {
  const executable =
    executables.get(codePath) ?? unstartedProgram({ code: readCode(codePath).toString('latin1'), fileName: '' });
  executables.delete(codePath);
  executables.set(codePath, executable);
  for (const old of [...executables.keys()].slice(0, -EXECUTABLES_MAX)) executables.delete(old);
  return executable;
}
