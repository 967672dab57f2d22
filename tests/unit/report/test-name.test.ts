import { stripVTControlCharacters } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { createProgress } from '../../../src/cli/screens/round/progress.ts';
import { kindOf } from '../../../src/report/outcome-text.ts';
import { testName } from '../../../src/report/test-name.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { runContext } from '../../../src/round/plan/plan.ts';
import { schedule } from '../../../src/runner/execution/schedule/schedule.ts';
import { OURS, originals, PIPE, playAll, runWith } from '../runner/execution/scheduled.ts';

const PORT = { id: '2B/backup', goName: 'TestBackup2B', suite: 'course' };

test.each([
  ['a port by itself', PORT, '2B/backup', '', ' [TestBackup2B]'],
  [
    'a port beside its original',
    { ...PORT, portOf: '2B/TestBackup2B' },
    '2B/backup',
    ' [TestBackup2B]',
    ' [TestBackup2B]',
  ],
  [
    'an original',
    { ...PORT, id: '2B/TestBackup2B', suite: 'handout' },
    'TestBackup2B',
    ' [TestBackup2B]',
    ' [TestBackup2B]',
  ],
  ['a stricter test', { id: '2A/swarm', suite: 'extra' }, '2A/swarm', ' [stricter]', ' [stricter]'],
  ['a scenario', { id: '2A/mine', suite: 'extra', isScenario: true }, '2A/mine', ' [scenario]', ' [scenario]'],
  ['a test of a course with one kind', { id: 'kv/TestPut' }, 'kv/TestPut', '', ''],
])('%s has a name, and its id has a suffix that depends on the language', (_, shown, name, suffix, suffixInGo) => {
  expect([testName(shown), kindOf({ shown }), kindOf({ shown }, true)]).toEqual([name, suffix, suffixInGo]);
});

test.each([
  ['by itself', [], [/^ +ok +3A\/re-election /]],
  ['beside its original', originals(), [/^ +ok +ours +3A\/re-election /, /^ +ok +course +TestReElection3A /]],
])('while tests run, the list has one name for a port %s', async (_, handout, lines) => {
  const context = runContext(makePlan('list', [], { course: '2026', submission: packagePath('reference', 'labs') }));
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  const plannedRuns = [...OURS, ...handout];
  const progress = await createProgress({ plannedRuns, context, style: 'list' });
  const { made } = playAll(plannedRuns, PIPE, () => runWith());
  const ended = new Map(made.map((plannedRun) => [plannedRun, { plannedRun, run: runWith(), work: 1_000 }]));
  progress.onSchedule(schedule(plannedRuns, ended, PIPE));
  progress.stop();
  const printed = log.mock.calls.map(([line]) => stripVTControlCharacters(line));
  expect(printed.filter((line) => /re-?election/i.test(line))).toEqual(
    lines.map((line) => expect.stringMatching(line)),
  );
});
