import { cpSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { machineTrouble } from '../../base/machine-trouble.ts';
import { packagePath } from '../../base/package-path.ts';
import { printNotes } from '../../base/print-notes.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { LabCode } from '../executors/lab-code.ts';
import { UnitWorker } from '../executors/unit-worker.ts';
import { type GradeSpec, testOfSpec } from '../record/grade-spec.ts';
import type { BundledRecord } from '../record/journal-record.ts';
import { labsOfSpec, unitsOf } from '../record/units.ts';

/** The labs whose solutions the lectures need, so that the usual archive has them. */
const BUNDLED_LABS = ['raft', 'kvraft'];
const TESTS_PER_LAB = 2;

/**
 * Runs the compiled solutions of the archive with a few of a class's tests. A run's digest covers every message, timer and
 * saved byte, but not the text of the code, so a copy has the same digest however it is renamed or formatted.
 *
 * @returns undefined if the class has none of these labs, or the solutions cannot run here.
 */
export async function runBundled(spec: GradeSpec): Promise<BundledRecord | undefined> {
  return recordOf(spec).catch((error: unknown) => {
    const trouble = machineTrouble(error);
    if (trouble === undefined) throw error;
    // The class is graded all the same, and the next start tries again.
    noteUnrecognized('in this run', trouble.message);
    return undefined;
  });
}

function noteUnrecognized(where: string, reason: string): void {
  printNotes('note', [`copies of our Raft are not recognized ${where}: ${reason}`]);
}

async function recordOf(spec: GradeSpec): Promise<BundledRecord | undefined> {
  const labs = labsOfSpec(spec).filter(({ name }) => BUNDLED_LABS.includes(name));
  if (labs.length === 0) return undefined;
  const compiled = packagePath('dist', 'homework');
  if (!existsSync(join(compiled, 'raft.js'))) {
    printNotes('note', ['this labs is from the archive for graded courses, so it cannot recognize copies of our Raft']);
    return undefined;
  }
  const folder = temporaryFolder('labs-bundled-');
  cpSync(compiled, join(folder, 'lib'), { recursive: true });
  for (const name of BUNDLED_LABS) writeFileSync(join(folder, `${name}.ts`), `export * from './lib/${name}.js';\n`);
  const units = unitsOf(spec, [{ digest: 'bundled' }]).filter(({ seed }) => seed === spec.seeds[0]);
  const digests: BundledRecord['digests'] = {};
  for (const lab of labs) {
    const worker = new UnitWorker(new LabCode(folder, lab, { ...spec, entries: {} }), spec.limits, undefined);
    for (const unit of units.filter(({ testId }) => testOfSpec(spec, testId).entry === lab).slice(0, TESTS_PER_LAB)) {
      const { status, digest, failure } = await worker.run(unit);
      if (status === 'passed') digests[unit.testId] = digest;
      else noteUnrecognized(`by ${unit.testId}, which it does not pass here`, failure?.message ?? status);
    }
    worker.close();
  }
  rmSync(folder, { recursive: true });
  return Object.keys(digests).length === 0 ? undefined : { type: 'bundled', digests };
}
