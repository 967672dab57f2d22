import { EXIT, LabsError } from '../../base/errors.ts';
import { labsVersion } from '../../base/labs-version.ts';
import { noteNoEffect, printNotes } from '../../base/print-notes.ts';
import { findSandbox } from '../../base/sandbox/find-sandbox.ts';
import { limitsThatDiffer } from '../../base/sandbox/host-limits.ts';
import { shownLine } from '../../base/shown-text.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import type { UnitResult } from '../../class/executors/executor.ts';
import { installedGo } from '../../class/executors/go-release.ts';
import { Connection } from '../../class/queue/connect.ts';
import { QueueWorker } from '../../class/queue/queue-worker.ts';
import { REASON_CHARS_MAX, type UnitJob } from '../../class/queue/unit-job.ts';
import type { Unit } from '../../class/record/units.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { machineFor } from '../../round/plan/machine-for.ts';
import { machineWithClock } from '../../round/plan/open-config.ts';
import { parseJobs } from '../../round/plan/parse-count.ts';
import { requireIsolation } from '../../runner/execution/isolation.ts';
import { warnOfOldNode } from '../node-support.ts';

export interface WorkerCommandOptions {
  redis: string;
  jobs?: string;
  machine?: string;
  realClock?: boolean;
  allowWeakerSandbox?: boolean;
}

/** `labs worker` takes work from the queue until it is stopped. Returns the exit code. */
export async function runWorker(options: WorkerCommandOptions): Promise<number> {
  const { redis, jobs, machine, realClock, allowWeakerSandbox } = options;
  const atATime = parseJobs(jobs);
  const isolationOf = isolations(allowWeakerSandbox ?? false);
  const isNative =
    HANDOUTS.machines.choose(machineFor(machineWithClock(machine, realClock))) === 'native' &&
    findSandbox().sandbox.hasBubblewrap;
  const tools = { labs: labsVersion(), go: installedGo(), isNative, isRealClock: realClock && isNative };
  noteNoEffect(realClock && !isNative, '--real-clock', 'without the native machine');
  if (isNative) printNotes('warning', limitsThatDiffer());
  const connection = await Connection.open(redis);
  warnOfOldNode();
  const codeFolder = temporaryFolder('labs-worker-');
  let end: (reason?: string) => void = () => {};
  const ending = new Promise<string | undefined>((resolve) => {
    end = resolve;
  });
  const worker = new QueueWorker({
    connection,
    tools,
    jobs: atATime,
    codeFolder,
    isolationOf,
    onDone: tell,
    onBroken: end,
  });
  try {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => end());
    const go = tools.go === undefined ? 'without Go' : `with Go ${tools.go}`;
    console.log(`labs ${tools.labs} ${go} works for ${connection.shown}, ${atATime} at a time; Ctrl-C stops it`);
    const reason = await ending;
    console.log('finishing the running tests');
    await worker.close();
    if (reason === undefined) return EXIT.passed;
    throw new LabsError(
      'broken-worker',
      `the worker ${worker.identity.name} takes no more jobs: ${shownLine(reason, REASON_CHARS_MAX)}`,
      {
        hint: 'its jobs have gone back to the queue; mend this machine, and start the worker again',
        exitCode: EXIT.harness,
      },
    );
  } finally {
    connection.redis.disconnect();
  }
}

/** Looks for the machine's sandbox once, and refuses to start when the sandbox is incomplete. */
function isolations(allowWeaker: boolean): (spec: UnitJob['spec']) => ReturnType<typeof requireIsolation> {
  const isolation = requireIsolation({ limits: { memoryMb: 0, stepCpuMs: 0, cpuS: 0 }, isStrict: false, allowWeaker });
  return ({ limits: { memoryMb, cpuS }, host }) => ({
    ...isolation,
    limits: { memoryMb, cpuS },
    isStrict: host === 'process-per-node',
  });
}

function tell(unit: Unit, { run, durationMs }: UnitResult): void {
  // The line leaves out the seed, because logs are shared, and students must not know every seed.
  const who = unit.submissionDigest.slice(0, 12);
  console.log(`${who} ${unit.testId} ${run.status} (${(durationMs / 1_000).toFixed(1)} s)`);
}
