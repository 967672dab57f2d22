import { existsSync, readFileSync } from 'node:fs';
import type { ZodType } from 'zod';
import { FIXED_LOCALE } from '../child-environment.ts';
import { type ErrorPlace, LabsError } from '../errors.ts';
import { brokenInstallation, MachineTrouble, machineTrouble, scarcity, type Trouble } from '../machine-trouble.ts';
import { packagePath } from '../package-path.ts';
import { ProgramFailed, type RunLimits, runProgram } from './run-program.ts';
import type { Mount, ProgramLimits, Sandbox, SandboxedProgram } from './sandbox.ts';

/** A script of ours that works on what somebody has handed in, afresh for each piece of work. */
export interface SandboxedScript {
  /** The script's name in `dist`. */
  name: string;
  /** Files and folders that the script needs, beside itself and Node. */
  mounts: readonly Mount[];
  environment?: Readonly<Record<string, string>>;
  /** Greatest length of the answer. */
  answerBytes: number;
  /** Limits of each of its processes; absent: what a bundler needs. */
  limits?: ProgramLimits;
  /** Real time; absent: what a bundler needs. */
  realMs?: number;
}

const STDIN = 0;
const PLACES_MAX = 20;
const HEAP_MB = 512;
const LIMITS: ProgramLimits = { dataMb: 1_024, cpuS: 4, fileBytes: 100_000_000, openFiles: 1_024 };
/** Long enough for the CPU time above where twenty programs share a core. */
const REAL_MS = 90_000;

/** The outcome of a script's work, as it crosses to another process. */
export type Answer =
  | { result: unknown }
  | { refusal: { code: string; message: string; hint?: string | undefined; places: readonly ErrorPlace[] } }
  | { error: string; trouble?: Trouble | undefined };

/**
 * Has a script work on a request, in the sandbox. Somebody may have taken the script over, so its answer is checked.
 *
 * @param schema the shape of the answer.
 * @throws LabsError as the script does.
 * @throws ProgramFailed when the script does not come to its end, or gives another answer.
 */
export async function askScript<Result>(
  sandbox: Sandbox,
  script: SandboxedScript,
  request: unknown,
  schema: ZodType<Result>,
): Promise<Result> {
  const program = scriptProgram(script);
  const answer = parseAnswer((await runProgram(sandbox, program, JSON.stringify(request))).toString('utf8'));
  // A script cannot see the machine from its sandbox, so it blames any crash of its tool on the submission.
  const trouble = 'refusal' in answer && answer.refusal.code === 'build-limit' ? scarcity() : undefined;
  if (trouble !== undefined) throw new MachineTrouble(trouble);
  const { data, success } = schema.safeParse(resultOf(answer));
  if (!success) throw malformed();
  return data;
}

/** The program that runs a script. */
export function scriptProgram(script: SandboxedScript): SandboxedProgram & RunLimits {
  const path = packagePath('dist', script.name);
  // Node's failure would look like a crash that the submission has caused.
  if (!existsSync(path)) throw brokenInstallation(`${path} is missing`);
  const own = [process.execPath, packagePath('package.json'), path].map(
    (each) => ({ path: each, as: 'readable' }) as const,
  );
  return {
    command: [process.execPath, `--max-old-space-size=${HEAP_MB}`, '--no-warnings', path],
    environment: { ...FIXED_LOCALE, ...script.environment },
    // Messages name files as seen from here.
    folder: process.cwd(),
    mounts: [...script.mounts, ...own],
    limits: script.limits ?? LIMITS,
    realMs: script.realMs ?? REAL_MS,
    outputBytes: script.answerBytes,
  };
}

/** @throws the error that the script has met. */
export function resultOf(answer: Answer): unknown {
  if ('error' in answer) throw answer.trouble ? new MachineTrouble(answer.trouble) : new Error(answer.error);
  if (!('refusal' in answer)) return answer.result;
  const { code, message, hint, places } = answer.refusal;
  const checked = Array.isArray(places) ? places.slice(0, PLACES_MAX).filter(isPlace) : [];
  throw new LabsError(code, message, { hint, places: checked });
}

function isPlace(value: Partial<ErrorPlace> | null): boolean {
  const { file, line, column, text = '' } = value ?? {};
  return (
    typeof file === 'string' &&
    typeof text === 'string' &&
    [line, column].every((n) => Number.isSafeInteger(n) && Number(n) > 0)
  );
}

function parseAnswer(text: string): Answer {
  try {
    return JSON.parse(text) as Answer;
  } catch {
    throw malformed();
  }
}

function malformed(): ProgramFailed {
  return new ProgramFailed('limit', 'gave a malformed answer');
}

/** The other end: answers the request on standard input, on standard output. */
export async function answerRequest(answer: (request: never) => Promise<unknown>): Promise<void> {
  const request = JSON.parse(readFileSync(STDIN, 'utf8')) as never;
  const text = JSON.stringify(await answerOf(answer(request)));
  // An answer of megabytes has to wait for its reader. Whatever still runs here then is of no use to anybody.
  process.stdout.write(text, () => process.exit());
}

export function answerOf(work: Promise<unknown>): Promise<Answer> {
  return work.then((result) => ({ result }), refusalOf);
}

function refusalOf(error: unknown): Answer {
  const trouble = machineTrouble(error)?.toJSON();
  if (trouble !== undefined || !(error instanceof LabsError))
    return { error: error instanceof Error ? (error.stack ?? error.message) : String(error), trouble };
  const { code, message, hint, places } = error;
  return { refusal: { code, message, places, hint } };
}
