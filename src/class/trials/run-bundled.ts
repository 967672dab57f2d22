import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { machineTrouble } from '../../base/machine-trouble.ts';
import { printNotes } from '../../base/print-notes.ts';
import { findReference } from '../../base/reference-path.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { LabCode } from '../executors/lab-code.ts';
import { UnitWorker } from '../executors/unit-worker.ts';
import { type GradeSpec, testOfSpec } from '../record/grade-spec.ts';
import type { BundledRecord } from '../record/journal-record.ts';
import { labsOfSpec, unitsOf } from '../record/units.ts';

/** The labs whose solutions the lectures need. Students may have them from an archive of an earlier release. */
const BUNDLED_LABS: Readonly<Record<string, string>> = { raft: 'our Raft', kvraft: 'our key/value service' };
const TESTS_PER_LAB = 2;

/**
 * Runs our solutions with a few of a class's tests. A run's digest covers every message, timer and
 * saved byte, but not the text of the code, so a copy has the same digest however it is renamed or formatted.
 *
 * @param earlier the record of an earlier start. Only the tests that it lacks are run.
 * @returns undefined if there is nothing to add to it.
 */
export async function runBundled(spec: GradeSpec, earlier?: BundledRecord): Promise<BundledRecord | undefined> {
  return recordOf(spec, earlier?.digests ?? {}).catch((error: unknown) => {
    const trouble = machineTrouble(error);
    if (trouble === undefined) throw error;
    // The class is graded all the same, and the next start tries again.
    noteUnrecognized(undefined, 'in this run', trouble.message);
    return undefined;
  });
}

function noteUnrecognized(lab: string | undefined, where: string, reason: string): void {
  const what = BUNDLED_LABS[lab ?? ''] ?? 'our solutions';
  printNotes('note', [`copies of ${what} are not recognized ${where}: ${reason}`]);
}

async function recordOf(spec: GradeSpec, earlier: BundledRecord['digests']): Promise<BundledRecord | undefined> {
  const units = unitsOf(spec, [{ digest: 'bundled' }]).filter(({ seed }) => seed === spec.seeds[0]);
  const dueIn = (lab: LabEntry) =>
    units
      .filter(({ testId }) => testOfSpec(spec, testId).entry === lab)
      .slice(0, TESTS_PER_LAB)
      .filter(({ testId }) => earlier[testId] === undefined);
  const labs = labsOfSpec(spec).filter((lab) => Object.hasOwn(BUNDLED_LABS, lab.name) && dueIn(lab).length > 0);
  if (labs.length === 0) return undefined;
  const solutions = findReference('labs');
  if (solutions === undefined) {
    noteUnrecognized(undefined, 'in this run', 'that needs the package labs-reference beside labs (docs/install.md)');
    return undefined;
  }
  // In a compiled copy, the service has a Raft inside it, which the tests cannot observe. That changes its runs.
  const folder = temporaryFolder('labs-bundled-');
  cpSync(solutions, join(folder, 'lib'), { recursive: true });
  for (const name of Object.keys(BUNDLED_LABS))
    writeFileSync(join(folder, `${name}.ts`), `export * from './lib/${name}.ts';\n`);
  const digests: BundledRecord['digests'] = {};
  for (const lab of labs) {
    const worker = new UnitWorker(new LabCode(folder, lab, { ...spec, entries: {} }), spec.limits, undefined);
    for (const unit of dueIn(lab)) {
      const { status, digest, failure } = await worker.run(unit);
      if (status === 'passed') digests[unit.testId] = digest;
      else noteUnrecognized(lab.name, `by ${unit.testId}, which it does not pass here`, failure?.message ?? status);
    }
    worker.close();
  }
  rmSync(folder, { recursive: true });
  return Object.keys(digests).length === 0 ? undefined : { type: 'bundled', digests: { ...earlier, ...digests } };
}
