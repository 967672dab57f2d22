import { existsSync } from 'node:fs';
import { editionNotes } from '../base/edition.ts';
import { LabsError } from '../base/errors.ts';
import { printNotes } from '../base/print-notes.ts';
import { readRunFile } from '../failures/shrink/run-file.ts';
import { type Course, onMachine } from '../labs/courses/course.ts';
import { HANDOUTS } from '../languages/list.ts';
import { parseToken, tokenOf } from '../runner/execution/token.ts';
import type { PlannedRun } from '../runner/verdict/run-result.ts';
import type { MachineName } from '../testkit/lab-test/original.ts';

const WORDS = { native: 'native', wasm: 'WebAssembly' } as const;

/**
 * Finds the run that a replay token or the file of a shrunk run names.
 *
 * @param asked the value of `--machine`.
 * @throws LabsError for any other text, and for the token of a machine that is absent or not the one asked for.
 */
export function findRun(course: Course, tokenOrFile: string, asked?: MachineName): PlannedRun {
  const isFile = tokenOrFile.endsWith('.json') || existsSync(tokenOrFile);
  const plannedRun = isFile ? readRunFile(course, tokenOrFile) : parseToken(course, tokenOrFile);
  printNotes('note', editionNotes(tokenOrFile, plannedRun.otherEdition));
  const { test, seed } = plannedRun;
  const { machine } = test.entry;
  if (isFile || machine === undefined) return plannedRun;
  const other = machine === 'native' ? 'wasm' : 'native';
  const run = `${tokenOrFile} is a run of the ${WORDS[machine]} machine`;
  const hint =
    test.original?.needsPlugins && other === 'wasm'
      ? `only our version of this test runs without that machine: labs test ${test.title}`
      : `the token ${tokenOf({ test: onMachine(test, other), seed })} gives another run of the same test, on the ${WORDS[other]} machine`;
  const reason = machine === 'native' ? HANDOUTS.machines.whyNoNative() : undefined;
  if (reason !== undefined) throw new LabsError('no-machine', `${run}, which this computer lacks: ${reason}`, { hint });
  if (asked === other) throw new LabsError('bad-option', `${run}, but --machine says ${asked}`, { hint });
  return plannedRun;
}
