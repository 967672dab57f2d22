import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { isLabsError, type LabsError } from '../../../base/errors.ts';
import type { Sandbox } from '../../../base/sandbox/sandbox.ts';
import type { BootConfig, NodeEvent } from '../../../harness/nodes/protocol.ts';
import { World } from '../../../harness/world.ts';
import { findCached, writeCached } from '../../../runner/submission/cache.ts';
import { unsupportedGo } from '../release/versions.ts';
import { JobFiles } from '../wasm/files/job-files.ts';
import { GoHost } from '../wasm/go-host.ts';
import { buildDigest, buildModule } from './build-module.ts';
import type { GoTarget } from './go-target.ts';
import { runGo } from './run-go.ts';
import type { Toolchain } from './toolchain.ts';
import { inWorkFolder } from './work-folder.ts';

export interface ProbeOptions {
  /** Do system calls on files have to work, too? */
  usesFiles: boolean;
  /** The sandbox that compiles the probe. The probe is our own code, so it runs in this process. */
  sandbox?: Sandbox | undefined;
  onWait: (reason: string) => void;
  /** Present to build a test for the native machine instead, which is not run. */
  native?: { isRace: boolean };
}

/** Real time for one event, which needs milliseconds. */
const STEP_MS = 60_000;

const refusals = new Map<string, LabsError>();

/**
 * Builds and runs a small correct program, unless that has worked before with this toolchain. Whatever fails afterwards
 * is the submission's fault.
 *
 * @throws LabsError when labs does not work with the toolchain.
 */
export async function probeToolchain(toolchain: Toolchain, options: ProbeOptions): Promise<void> {
  const mark = `go-probe-${buildDigest(toolchain, options.usesFiles, options.native !== undefined)}${options.native?.isRace ? '-race' : ''}`;
  if (findCached(mark) !== undefined) return;
  const refusal = refusals.get(mark);
  if (refusal !== undefined) throw refusal;
  try {
    const program = await inWorkFolder((root) => build(root, toolchain, options));
    if (options.native === undefined) await run(program, toolchain);
  } catch (error) {
    if (isLabsError(error, 'unknown-go')) refusals.set(mark, error);
    throw error;
  }
  writeCached(mark, '');
}

/** True for an error of the compiler that blames the code. For the probe, which is correct, the toolchain is to blame. */
export function doesNotCompile(error: unknown): error is LabsError {
  return isLabsError(error, 'build-error', 'build-limit', 'missing-function');
}

async function build(root: string, toolchain: Toolchain, options: ProbeOptions): Promise<Buffer> {
  const { usesFiles, sandbox, onWait, native } = options;
  try {
    // As a student's module, it gets the defaults of this version.
    await runGo(toolchain, ['mod', 'init', 'probe'], { cwd: root });
    const module = { root, moduleFolder: root };
    if (native) writeFileSync(join(root, 'probe_test.go'), 'package probe\n');
    const target: GoTarget = native
      ? {
          ...module,
          kind: 'originals',
          machine: 'native',
          isRace: native.isRace,
          binary: 'tests',
          main: '.',
          studentFiles: [],
        }
      : { ...module, kind: 'labs', raft: 'raft', controller: 'shardctrler' };
    const { code } = await buildModule(
      { target, entry: usesFiles ? 'probe-files' : 'probe', toolchain },
      sandbox,
      onWait,
    );
    return Buffer.from(code, 'base64');
  } catch (error) {
    if (!doesNotCompile(error)) throw error;
    const [first = '', ...details] = error.message.split('\n').filter((line) => line !== '');
    throw unsupportedGo(
      toolchain,
      ['a correct program does not compile:', ...(details.length === 0 ? [first] : details)].join('\n'),
    );
  }
}

async function run(module: Buffer, toolchain: Toolchain): Promise<void> {
  const host = new WatchedHost({ code: module.toString('latin1'), fileName: 'probe' });
  const world = new World({ seed: 1, host });
  world.observers.add(new JobFiles(world, { coordinatorFolder: '', workerFolder: '' }));
  for (const name of ['client', 'server']) world.boot(world.addNode({ name, program: 'probe', options: {} }));
  try {
    await world.run(() => world.call(world.node(0), 'probe', []));
  } catch (error) {
    throw unsupportedGo(toolchain, `a correct program fails in the simulator: ${(error as Error).message}`);
  }
}

/** Ends a runtime that never returns. */
class WatchedHost extends GoHost {
  override boot(nodeId: number, config: BootConfig): void {
    runInNewContext('step()', { step: () => super.boot(nodeId, config) }, { timeout: STEP_MS });
  }

  override deliver(nodeId: number, nowMs: number, event: NodeEvent): void {
    runInNewContext('step()', { step: () => super.deliver(nodeId, nowMs, event) }, { timeout: STEP_MS });
  }
}
