import type { Death } from '../../harness/nodes/process/nodes-died.ts';
import { memorySuffices, processStays, runsEnd, stepsEnd } from '../contract/all-labs.ts';
import { type Busy, describeBusy } from './describe-busy.ts';
import { naming } from './failure.ts';
import type { LabTest } from './lab-test.ts';
import { endedBy } from './observations/endings.ts';
import type { RunFailure, RunStatus } from './test-run.ts';

/** The verdict on a run whose nodes' process died before the end. */
export function explainDeath(
  death: Death,
  { property }: Pick<LabTest, 'property'>,
  where: Pick<RunFailure, 'atMs' | 'event' | 'stack' | 'evidence'>,
  busy: Busy = {},
): [RunStatus, RunFailure] {
  const ofTest = { property: property.name, statement: property.statement };
  switch (death.kind) {
    case 'stuck': {
      const step = { cpuMs: death.stepCpuMs, activity: busy.activity };
      const ending = busy.isInCall
        ? { cause: 'long-call' as const, ...endedBy({ kind: 'long-call', ...step, hasPlace: where.stack !== '' }) }
        : endedBy({ kind: 'endless-step', ...step });
      const remarks = describeBusy(busy, true);
      return ['livelock', { kind: 'liveness', ...naming(stepsEnd), ...ending, remarks, ...where }];
    }
    case 'out-of-cpu-time': {
      const ending = endedBy({ kind: 'cpu-limit', cpuS: death.cpuS });
      const remarks = describeBusy(busy, false);
      return ['timeout', { kind: 'liveness', ...naming(runsEnd), cause: 'cpu-limit', ...ending, remarks, ...where }];
    }
    case 'out-of-memory':
      return [
        'oom',
        { kind: 'crash', ...ofTest, rule: memorySuffices.id, ...endedBy({ kind: 'memory-limit' }), ...where },
      ];
    case 'ended': {
      const ending = endedBy({ kind: 'process-ended', how: death.description });
      return ['crashed', { kind: 'crash', ...ofTest, rule: processStays.id, cause: death.cause, ...ending, ...where }];
    }
  }
}
