import { type ChildProcess, spawn } from 'node:child_process';
import * as z from 'zod';
import { scarceAddresses } from '../../../base/machine-trouble.ts';
import { orElse } from '../../../base/or-else.ts';
import { packagePath } from '../../../base/package-path.ts';
import { cpuTimeMs, queuedTimeMs, watchProcess } from '../../../base/sandbox/process-tree.ts';
import { childCommand, type Sandbox, signalBehind } from '../../../base/sandbox/sandbox.ts';
import { notStarted } from '../../../runner/execution/machine-errors.ts';
import { REAL_TIME_FACTOR, type WatchdogReport } from '../../../runner/execution/messages.ts';
import { type Exchange, INTERRUPTED, type Worker, type WorkerDeath } from '../../../runner/execution/worker-process.ts';
import { readCached } from '../../../runner/submission/cache.ts';
import { readMachineFile, type ShownModule } from '../build/go-test/machine-files.ts';
import { GO_NODES_BYTES } from '../wasm/node-memory.ts';
import { type RunLimits, STEP_CPU_MS, type ToGoWorker } from './messages.ts';

const CHECK_MS = 500;
const LINE_CHARS_MAX = 256 * 2 ** 20;
const SAID_CHARS_MAX = 4_000;
/** A worker ends a run at its limit of CPU time by itself, unless it is in a long step. It is killed this much later. */
const GRACE_S = 2;
/** The kernel's limit is for the life of a process. A worker that has used this much begins no further run. */
const REUSED_CPU_S = 300;
const NO_MEMORY = /out of memory|heap limit|unable to grow instance memory|allocation failed|Invalid string length/i;

const moment = { atMs: z.number(), event: z.number(), process: z.string().optional() };
const complaint = z.looseObject({ ...moment, message: z.string(), stack: z.string() }).optional();
const objects = z.array(z.looseObject({}));
const reportSchema = z.looseObject({
  isDone: z.boolean(),
  skippers: z.array(z.string()).optional(),
  failure: complaint,
  panic: complaint,
  exit: complaint,
});
const endSchema = z.looseObject({
  end: z.union([z.number(), z.enum(['timeout', 'asleep', 'overdue', 'out-of-memory', 'out-of-cpu-time'])]),
  nowMs: z.number(),
  events: z.number(),
  digest: z.string(),
  goroutines: z.string(),
  diagnostics: objects,
  races: objects,
  servers: objects,
  report: reportSchema,
});
const lineSchema = z.union([
  z.object({
    prints: z.array(z.object({ ...moment, text: z.string(), isFramework: z.boolean() })),
    virtualMs: z.number().optional(),
    goroutines: z.string().optional(),
    needs: z.string().optional(),
    failed: reportSchema.optional(),
    end: endSchema.optional(),
  }),
  z.object({ isReady: z.literal(true) }),
  z.object({ file: z.string() }),
  z.object({ code: z.string() }),
]);
type Line = z.infer<typeof lineSchema>;

/** The parent's side of `machine-main.ts`, in the sandbox of a lab's nodes. The parent is also its watchdog. */
export class SandboxedWorker implements Worker {
  readonly #child: ChildProcess;
  readonly #cpuS: number;
  /** The things that it may ask for. */
  #module: ShownModule | undefined;
  readonly #codePaths = new Set<string>();
  #isReady = false;
  #unended = '';
  #said = '';
  #receive: ((outcome: Exchange<Line>) => void) | undefined;
  #death: WorkerDeath | undefined;
  #runFromCpuMs = 0;
  /** Real time, counted in checks. */
  #awakeMs = 0;
  /** The first check since its last message. */
  #silence: { cpuMs: number; atMs: number } | undefined;

  constructor(sandbox: Sandbox, { memoryMb, cpuS }: RunLimits) {
    const limits = { memoryMb, nodesMb: GO_NODES_BYTES / 2 ** 20, cpuS: Math.ceil(cpuS) + REUSED_CPU_S + GRACE_S };
    const { file, args, env } = childCommand(
      { ...sandbox, main: packagePath('dist', 'sandboxed-machine.cjs') },
      limits,
    );
    const child = spawn(file, args, { env: { PATH: process.env.PATH, ...env } });
    this.#child = child;
    this.#cpuS = cpuS;
    watchProcess(child);
    const checks = setInterval(() => this.#check(), CHECK_MS).unref();
    // A process that could not be started may have no pipes.
    child.stdin?.on('error', () => {});
    child.stdout?.setEncoding('utf8').on('data', (text: string) => this.#onText(text));
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#said += text.slice(0, SAID_CHARS_MAX - this.#said.length);
    });
    child.on('error', ({ message }) => this.#die(message));
    child.on('close', (code, signal) => {
      clearInterval(checks);
      this.#onEnd(signal ?? signalBehind(code) ?? `exit code ${code}`);
    });
  }

  get isWornOut(): boolean {
    return this.#cpuMs > 1_000 * REUSED_CPU_S;
  }

  async exchange<Answer>(message: ToGoWorker): Promise<Exchange<Answer>> {
    this.#isReady ||= 'message' in (await this.#nextLine());
    if (message.type === 'run') [this.#module, this.#runFromCpuMs] = [message.run.module, this.#cpuMs];
    const program = message.type === 'run' ? message.run : message.program;
    if (program !== undefined && 'codePath' in program) this.#codePaths.add(program.codePath);
    this.#silence = undefined;
    for (let next: unknown = message; ;) {
      this.#child.stdin?.write(`${JSON.stringify(next)}\n`);
      const outcome = await this.#nextLine();
      if ('death' in outcome || 'prints' in outcome.message) return outcome as Exchange<Answer>;
      const content = this.#read(outcome.message);
      next = content instanceof Uint8Array ? Buffer.from(content).toString('base64') : (content ?? null);
    }
  }

  close(): void {
    this.#die('it was closed');
  }

  get #cpuMs(): number {
    return cpuTimeMs(this.#child.pid ?? 0);
  }

  #read(line: Line): Uint8Array | string[] | undefined {
    if ('file' in line) return this.#module && readMachineFile(this.#module, line.file);
    return 'code' in line && this.#codePaths.has(line.code) ? readCached(line.code) : undefined;
  }

  #nextLine(): Promise<Exchange<Line>> {
    return new Promise((resolve) => {
      if (this.#death === undefined) this.#receive = resolve;
      else resolve({ death: this.#death });
    });
  }

  #onText(text: string): void {
    this.#unended += text;
    if (!text.endsWith('\n') && this.#unended.length < LINE_CHARS_MAX) return;
    const [message, receive] = [parseLine(this.#unended), this.#receive];
    this.#unended = '';
    if (message === undefined || receive === undefined) this.#die('it sent something that is no answer');
    else receive({ message });
    this.#receive = undefined;
  }

  #check(): void {
    if (this.#receive === undefined) return;
    this.#awakeMs += CHECK_MS;
    const [cpuMs, atMs] = [this.#cpuMs, this.#awakeMs - queuedTimeMs(this.#child.pid ?? 0)];
    const since = (this.#silence ??= { cpuMs, atMs });
    if (cpuMs - since.cpuMs >= STEP_CPU_MS || atMs - since.atMs >= REAL_TIME_FACTOR * STEP_CPU_MS)
      this.#reachLimit({ kind: 'stuck', stepCpuMs: STEP_CPU_MS });
    if (cpuMs - this.#runFromCpuMs > 1_000 * (this.#cpuS + GRACE_S))
      this.#reachLimit({ kind: 'out-of-cpu-time', cpuS: this.#cpuS });
  }

  #reachLimit(death: WatchdogReport['death']): void {
    this.#die(death.kind, { report: { death, samples: [], isInEnding: false } });
  }

  #onEnd(how: string): void {
    if (this.#death !== undefined) return;
    const trouble = how === 'SIGKILL' ? INTERRUPTED : scarceAddresses();
    if (how === 'SIGXCPU') this.#reachLimit({ kind: 'out-of-cpu-time', cpuS: this.#cpuS });
    this.#die(`${how}: ${this.#said.trim()}`, {
      isOutOfMemory: NO_MEMORY.test(this.#said),
      ...(trouble && { trouble }),
      ...(how === 'SIGKILL' && { isInterrupted: true }),
    });
  }

  #die(reason: string, facts: Partial<WorkerDeath> = {}): void {
    const description = `the sandboxed process has ended (${reason})`;
    const cause = this.#isReady || facts.isInterrupted ? facts : { trouble: notStarted(description).toJSON() };
    this.#death ??= { description, ...cause };
    this.#child.kill('SIGKILL');
    this.#receive?.({ death: this.#death });
  }
}

function parseLine(text: string): Line | undefined {
  return orElse(() => lineSchema.parse(JSON.parse(text)), undefined);
}
