import { LabsError } from '../../base/errors.ts';
import { limitsThatDiffer } from '../../base/sandbox/host-limits.ts';
import { HANDOUTS } from '../../languages/list.ts';
import type { MachineName } from '../../testkit/lab-test/original.ts';
import { type GradeSpec, machineOfSpec } from '../record/grade-spec.ts';

/** The machine of a run folder whose results stay; undefined without a handout. @throws LabsError if another one is asked for. */
export function keptMachine(spec: GradeSpec, asked: MachineName | undefined): MachineName | undefined {
  const kept = machineOfSpec(spec);
  if (kept === undefined || (asked ?? kept) === kept) return kept;
  throw new LabsError('other-spec', `the run was graded with --machine ${kept}, and keeps that machine`, {
    hint: `leave out --machine; \`labs regrade RUN --machine ${asked}\` grades everybody again`,
  });
}

/** Returns warnings about limits that do not hold here. @throws LabsError if this computer lacks the machine of a class run. */
export function checkMachine(spec: GradeSpec): string[] {
  if (machineOfSpec(spec) !== 'native') return [];
  const reason = HANDOUTS.machines.whyNoNative();
  if (reason !== undefined) {
    throw new LabsError('no-machine', `the run needs the native machine, which this computer lacks: ${reason}`, {
      hint: 'use another computer, or grade everybody in a new folder with --machine wasm',
    });
  }
  return limitsThatDiffer();
}
