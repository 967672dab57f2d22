import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withStore } from '../../../src/failures/excerpts/store.ts';
import { SourceFiles } from '../../../src/failures/own-code/source-files.ts';
import { rootCauseOf } from '../../../src/failures/root-cause/root-cause-of.ts';
import { remark } from '../../../src/testkit/lab-test/remarks.ts';
import { folderWith } from '../../cli/labs.ts';

const SOURCE = `package rsm
func (rsm *RSM) Submit() {
	index := rsm.rf.Start()
	rsm.mu.Lock()
}
func (rsm *RSM) apply() {
	rsm.waiting[0] <- true
}
`;
const PAUSED_LINE = 4;

test.each([
  ['a hang', undefined, ['4 guess']],
  ['a panic elsewhere', 7, ['7 proved', '4 guess']],
  ['a panic in the paused line', 4, ['4 proved']],
])('a confirmed pause before %s is quoted, and proves no line', (_, panicLine, expected) => {
  const folder = folderWith({ 'rsm.go': SOURCE });
  const frameAt = (line: number) => `    at Submit (${join(folder, 'rsm.go')}:${line}:2)`;
  const pause = { hold: { at: `rsm.go:${PAUSED_LINE}`, ms: 19 }, atMs: 5, goroutine: 7, after: '' };
  const remarks = [{ ...remark({ kind: 'decisive-pause', pause, inRun: pause }), stack: frameAt(PAUSED_LINE) }];
  const end = panicLine
    ? { kind: 'crash', thrown: 'panic', stack: frameAt(panicLine) }
    : { kind: 'liveness', stack: '' };
  const { place, lines, excerpts } = rootCauseOf({ ...end, remarks }, new SourceFiles(folder));
  expect(place?.line).toBe(panicLine);
  for (const quoted of [lines, excerpts])
    expect(quoted.map(({ line, certainty }) => `${line} ${certainty}`)).toEqual(expected);
});

test.each([
  ['decisive-pause', true],
  ['last-needed-pause', false],
])('with the remark %s, a traced run still quotes the paused line: %s', (kind, isQuoted) => {
  const conflict = [{ subjects: [{ file: 'rsm.go', line: PAUSED_LINE }], isPause: true }];
  const full = { suspects: [], waits: [], stall: [], explanation: { run: { record: {} } } };
  const traced = { failure: { remarks: [{ kind }] }, cause: {}, stack: [], full, sources: {} };
  expect(Object.values(withStore({ conflict }, traced)).includes(conflict)).toBe(isQuoted);
});
