import { realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import * as z from 'zod';
import { ProgramFailed } from '../../../base/sandbox/run-program.ts';
import { type Mount, type ProgramLimits, type Sandbox, SYSTEM_PROGRAMS } from '../../../base/sandbox/sandbox.ts';
import { askScript } from '../../../base/sandbox/sandboxed-script.ts';
import { unfinishedBuild } from '../../../runner/submission/unfinished-build.ts';
import type { Compiled, CompileRequest } from './compile-request.ts';
import { GO_SOURCES, LIBRARY_SOURCES } from './go-sources.ts';
import { isNative, staffOf } from './go-target.ts';

/** The name in `dist` of the script that compiles. */
export const COMPILE_SCRIPT = 'sandboxed-compile.cjs';
/** More than a WebAssembly module of a submission has, as Base64. */
const ANSWER_BYTES_MAX = 100_000_000;
/** Limits of each process of the toolchain. These inherit the memory that the sandbox adds for Node, too. */
export const LIMITS: ProgramLimits = { dataMb: 2_048, cpuS: 60, fileBytes: 100_000_000, openFiles: 1_024 };
const REAL_MS = 180_000;

const compiledSchema = z.object({
  code: z.string(),
  inputs: z.array(z.string()),
  tried: z.array(z.string()),
  tests: z.array(z.string()),
});

/**
 * Compiles a submission as {@link compileGo} does, where nothing of this machine is in reach but the submission, our
 * sources and the toolchain. What the compiler keeps for its next run is gone with the sandbox.
 *
 * @throws LabsError when it does not compile, also when it makes the compiler work for ever.
 */
export async function compileInSandbox(
  request: CompileRequest & { packages: readonly string[] },
  sandbox: Sandbox,
  limits: ProgramLimits = LIMITS,
): Promise<Compiled> {
  const { toolchain, target, preparationTool, commonModules, packages, keptCache } = request;
  const staff = staffOf(target);
  // Debian keeps the sources elsewhere, behind links.
  const sources = dirname(realpathSync(join(toolchain.root, 'src')));
  const readable = [
    toolchain.root,
    sources,
    GO_SOURCES,
    LIBRARY_SOURCES,
    preparationTool,
    ...packages,
    commonModules,
    ...(staff ? [staff.cache, join(staff.root, 'vendor')] : []),
    target.moduleFolder,
    ...Object.values(target.localModules ?? {}),
  ];
  const script = {
    name: COMPILE_SCRIPT,
    // Everything else over the folder for temporary files: it may be in there.
    mounts: [
      { path: tmpdir(), as: 'empty' },
      ...(isNative(target) ? SYSTEM_PROGRAMS : []),
      ...readable.map((path): Mount => ({ path, as: 'readable' })),
      ...(keptCache === undefined ? [] : [{ path: keptCache, as: 'writable' } as const]),
      // Go's commands open it.
      { path: '/dev/null', as: 'writable' },
    ],
    environment: { TMPDIR: tmpdir() },
    answerBytes: ANSWER_BYTES_MAX,
    limits,
    realMs: Math.max(REAL_MS, 3_000 * limits.cpuS),
  } as const;
  const inside = { ...toolchain, proxies: [], environment: { ...toolchain.environment, GOTMPDIR: '' } };
  return askScript(sandbox, script, { ...request, toolchain: inside }, compiledSchema).catch((error: unknown) => {
    throw error instanceof ProgramFailed ? unfinishedBuild('compiler', error) : error;
  });
}
