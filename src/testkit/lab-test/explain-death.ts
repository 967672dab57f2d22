import { memorySuffices, processStays, runsEnd, stepsEnd } from '../../contract/all-labs.ts';
import type { Death } from '../../harness/nodes/process/nodes-died.ts';
import { type Busy, describeBusy } from './describe-busy.ts';
import { naming } from './failure.ts';
import type { LabTest } from './lab-test.ts';
import type { RunFailure, RunStatus } from './test-run.ts';

/** The verdict on a run whose nodes' process died before the end. */
export function explainDeath(
  death: Death,
  { property }: Pick<LabTest, 'property'>,
  where: Pick<RunFailure, 'atMs' | 'event' | 'stack' | 'evidence'>,
  busy: Busy = {},
): [RunStatus, RunFailure] {
  const common = { property: property.name, statement: property.statement, expected: 'the test runs to completion' };
  switch (death.kind) {
    case 'stuck':
      return [
        'livelock',
        {
          kind: 'liveness',
          ...naming(stepsEnd),
          message: `a server’s code did not return within ${death.stepCpuMs / 1000} s of CPU time`,
          expected: 'each timer, RPC or call is handled in a few milliseconds',
          actual: 'the code kept running until it was killed',
          hint: 'look for a loop that never awaits, or awaits something already settled: wait with setTimeout or a promise that an event resolves',
          remarks: describeBusy(busy, true),
          ...(busy.isInCall && longCall(death.stepCpuMs, where.stack !== '')),
          ...where,
        },
      ];
    case 'out-of-cpu-time':
      return [
        'timeout',
        {
          kind: 'liveness',
          ...common,
          ...naming(runsEnd),
          cause: 'cpu-limit',
          remarks: describeBusy(busy, false),
          message: `the run used more than ${death.cpuS} s of CPU time`,
          actual: 'that is the limit for one run, so the run was stopped (limits.cpuS in grading.config.json)',
          hint: 'look for work that grows with every event, such as copying or saving the whole log each time, and for a loop that never ends, or that retries without a pause',
          ...where,
        },
      ];
    case 'out-of-memory':
      return [
        'oom',
        {
          kind: 'crash',
          ...common,
          rule: memorySuffices.id,
          message: 'the servers ran out of memory',
          actual: 'the process ran out of memory (limits.memoryMb in grading.config.json)',
          hint: 'look for something that grows without bounds: a log that is never trimmed, timers or calls that pile up',
          ...where,
        },
      ];
    case 'ended':
      return [
        'crashed',
        {
          kind: 'crash',
          ...common,
          rule: processStays.id,
          cause: death.cause,
          message: 'the process that runs the servers ended unexpectedly',
          actual: death.description,
          hint: 'your code must not exit the process',
          ...where,
        },
      ];
  }
}

function longCall(stepCpuMs: number, hasPlace: boolean): Pick<RunFailure, 'cause' | 'message' | 'hint'> {
  const step = `a step used over ${stepCpuMs / 1000} s of CPU time`;
  return {
    cause: 'long-call',
    message: hasPlace ? `${step}, and was stopped inside this call` : `${step}, and was stopped outside your code`,
    hint: `check the size of ${hasPlace ? 'what you pass to this call or ask it for' : 'your messages and of the state that you save'}: our tests run Go more slowly than go test does`,
  };
}
