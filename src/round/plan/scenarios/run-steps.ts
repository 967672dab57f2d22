import { spawnSync } from 'node:child_process';
import { sep } from 'node:path';
import * as z from 'zod';
import { childEnvironment } from '../../../base/child-environment.ts';
import { LabsError } from '../../../base/errors.ts';
import { lackedMemory } from '../../../base/machine-trouble.ts';
import { packagePath } from '../../../base/package-path.ts';
import { shownPath } from '../../../base/paths.ts';
import { bundlerPath } from '../../../base/sandbox/bundler-path.ts';
import { findSandbox } from '../../../base/sandbox/find-sandbox.ts';
import {
  type ChildCommand,
  type ChildLimits,
  childCommand,
  programCommand,
  type Sandbox,
  signalBehind,
} from '../../../base/sandbox/sandbox.ts';
import { scriptProgram } from '../../../base/sandbox/sandboxed-script.ts';
import { shownText } from '../../../base/shown-text.ts';
import { uncaughtErrorIn } from '../../../base/uncaught-error.ts';
import { isDeclarable } from '../../../scenarios/declaration.ts';
import { CHILD_SCRIPT } from '../../../scenarios/realms/turns.ts';
import type { ScenarioOptions } from '../../../sdk/scenario.ts';
import type { DeclaredLab, ScenarioScript } from '../../../testkit/lab-test/user-scenario.ts';

/** The files that scenarios may import in the sandbox. */
export interface Confinement {
  folders: readonly string[];
  /** True if source files may also lie elsewhere, as a course's shared code does. */
  hasSharedCode: boolean;
}

const STEP_MS_MAX = 120_000;
const ANSWER_BYTES_MAX = 100_000_000;
const LIST_LIMITS: ChildLimits = { memoryMb: 256, cpuS: 10 };

// A scenario may have taken over the process that answers.
const line = z.object({ file: z.string(), line: z.number(), column: z.number(), text: z.string() });
const problem = z.object({ message: z.string(), hint: z.string(), at: line.optional(), line: z.number().optional() });
const script = z.object({
  code: z.string(),
  lines: z.array(line.nullable()),
  digest: z.string().regex(/^[\da-f]{8}$/),
  keyLines: z.record(z.string(), z.number()).exactOptional(),
  measuringLines: z.array(z.number()).exactOptional(),
});
const bundled = z.union([problem, z.object({ script, inputs: z.array(z.string()) })]);
const declared = z.object({ name: z.string(), options: z.custom<ScenarioOptions>(), line: z.number().optional() });
const listing = z.union([
  problem,
  z.object({ scenarios: z.array(declared), lab: z.custom<DeclaredLab>().optional() }).refine(isDeclarable),
]);

/** Bundles each file, and runs none of them. @param confinement undefined outside of the sandbox. */
export function bundleFiles(paths: readonly string[], confinement: Confinement | undefined): z.infer<typeof bundled>[] {
  const sandbox = confinement && availableSandbox();
  return runStep(paths, {
    command: sandbox
      ? sandboxedBundler(sandbox, paths, confinement)
      : plainNode(packagePath('dist', 'program', 'bundle-main.js')),
    request: { paths, dataFolders: confinement?.folders },
    schema: bundled,
    hint: '`labs doctor` checks whether the bundler works',
  });
}

/** Runs the top level of each file's script. In the sandbox, it sees no files. */
export function listScripts(
  paths: readonly string[],
  scripts: readonly ScenarioScript[],
  isSandboxed: boolean,
): z.infer<typeof listing>[] {
  const main = packagePath('dist', CHILD_SCRIPT);
  const sandbox = isSandboxed && availableSandbox();
  const command = sandbox ? childCommand({ ...sandbox, main }, LIST_LIMITS) : plainNode(main);
  return runStep(paths, {
    command: { ...command, args: [...command.args, 'list'] },
    request: scripts,
    schema: listing,
    hint: 'code outside of a test must end quickly, and must not throw',
  });
}

function availableSandbox(): Sandbox | undefined {
  return process.platform === 'win32' ? undefined : findSandbox().sandbox;
}

function plainNode(program: string): ChildCommand {
  return { file: process.execPath, args: [program], env: childEnvironment() };
}

function sandboxedBundler(
  sandbox: Sandbox,
  paths: readonly string[],
  { folders, hasSharedCode }: Confinement,
): ChildCommand {
  const bundler = bundlerPath();
  const tops = hasSharedCode ? paths.map((path) => path.split(sep, 2).join(sep)) : [];
  const program = scriptProgram({
    name: 'sandboxed-scenario-build.cjs',
    mounts: [...new Set([...folders, ...tops, bundler])].map((path) => ({ path, as: 'readable' })),
    environment: { ESBUILD_BINARY_PATH: bundler },
    answerBytes: ANSWER_BYTES_MAX,
  });
  return programCommand(sandbox, program);
}

interface Step<Result> {
  command: ChildCommand;
  request: unknown;
  /** The shape of the result for each file. */
  schema: z.ZodType<Result>;
  /** For a process that fails. */
  hint: string;
}

function runStep<Result>(paths: readonly string[], { command, request, schema, hint }: Step<Result>): Result[] {
  const { status, signal, stdout, stderr, error } = spawnSync(command.file, command.args, {
    input: JSON.stringify(request),
    env: { PATH: process.env.PATH, ...command.env },
    encoding: 'utf8',
    maxBuffer: ANSWER_BYTES_MAX,
    timeout: STEP_MS_MAX,
    killSignal: 'SIGKILL',
  });
  try {
    return z.array(schema).length(paths.length).parse(JSON.parse(stdout));
  } catch {
    const reason = error?.message ?? reasonOfEnd(signal ?? signalBehind(status), stderr);
    const message = `cannot load ${paths.map((path) => shownPath(path)).join(', ')}: ${reason}`;
    throw new LabsError('bad-scenario', shownText(message), { hint });
  }
}

function reasonOfEnd(signal: string | undefined, stderr: string): string {
  if (signal === 'SIGXCPU') return 'the process has used up its CPU time';
  if (lackedMemory(stderr) !== undefined) return 'the process has run out of memory';
  return uncaughtErrorIn(stderr) ?? 'the process has ended without an answer';
}
