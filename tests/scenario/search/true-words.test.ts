import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { explainRun } from '../../../src/failures/explain/explain-run.ts';
import { SourceFiles } from '../../../src/failures/own-code/source-files.ts';
import { rootCauseOf } from '../../../src/failures/root-cause/root-cause-of.ts';
import { storesArguments } from '../../../src/failures/source/stores-arguments.ts';
import { MARK } from '../../../src/harness/nodes/variables/line-log.ts';
import { UNREAD } from '../../../src/harness/nodes/variables/value.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, IDLE_RAFT, raftModule } from '../../cli/labs.ts';
import { buggyReference, inFile, votesTwice } from './buggy.ts';
import { explained } from './explained.ts';

const excerptsOf = (full) => rootCauseOf(full.failure, new SourceFiles(full.folder), full).excerpts;

test('a failed file operation has the line that asked for it, and its step is marked', async () => {
  const bug = inFile('mapreduce/run-reduce.ts')('intermediateName(map, reduce)', 'intermediateName(99, reduce)');
  const full = await explained('mapreduce/wc', [bug]);
  expect(excerptsOf(full)[0].lines.find(({ isSubject }) => isSubject).text).toContain('intermediateName(99, reduce)');
  expect(full.explanation.keyEvents.at(-1).event).toBe(full.failure.event);
});

test('a run in which too little happened quotes no code', async () => {
  const full = await explained('raft/election/later-term', [], 1, { omittedKinds: ['clock'] });
  expect(full.failure.kind).toBe('vacuous');
  const { lines, excerpts, lastMoments } = rootCauseOf(full.failure, new SourceFiles(full.folder), full);
  expect({ lines, excerpts, lastMoments }).toEqual({ lines: [] });
});

test('only a line with nothing but a print is left out', async () => {
  const prints = inFile('raft/request-vote.ts')(
    `  ${votesTwice.to}`,
    `  console.log('only this');\n  server.persist(); console.log('and this');\n  ${votesTwice.to}`,
  );
  const [{ lines }] = excerptsOf(await explained('raft/election/two-candidates', [votesTwice, prints]));
  expect(lines.map(({ text }) => text.trim()).filter((text) => text.includes('console'))).toEqual([
    "server.persist(); console.log('and this');",
  ]);
});

test.each([
  ['ps.state = clone(state); ps.snapshot = snapshot', true],
  ['ps.state = state; if snapshot != nil { ps.snapshot = snapshot }', false],
  ['ps.state = state', false],
])('a Save with `%s` is the course’s: %s', (body, expected) => {
  expect(storesArguments(`package raft\nfunc (ps *Persister) Save(state, snapshot []byte) { ${body} }\n`)).toBe(
    expected,
  );
});

test('with hints off, labs explain names no mistake, even after it has kept one', async () => {
  const cwd = buggyReference(votesTwice);
  const explain = async () => (await labs(['explain', '2A/two-candidates@1'], { cwd })).stdout;
  const mistake = /✗|also votes|Figure 2/;
  expect(await explain()).toMatch(mistake);
  writeFileSync(join(cwd, 'grading.config.json'), '{"version": 1, "hints": "off"}');
  const text = await explain();
  expect(text).toContain('in onRequestVote');
  expect(text).not.toMatch(mistake);
});

test('a harmless print leaves a crash the same, although V8 words it differently', async () => {
  const cwd = folderWith({
    'raft.ts': raftModule(`setTimeout(async () => { const { term } = await undefined; }, 1); return ${IDLE_RAFT};`),
  });
  const { stdout } = await labs(['explain', '2A/initial-election@1', '--print', 'raft.ts:3 1'], { cwd });
  expect(stdout).toContain('This is the same run');
  expect(stdout).not.toContain('$labs');
});

test('with hints off, a cause has the same keys', async () => {
  const { explanation, failure, folder } = await explained('raft/election/two-candidates', [votesTwice]);
  const full = explainRun(explanation.run.record, failure, undefined, { hints: 'off' });
  const { keys, mistake } = rootCauseOf(failure, new SourceFiles(folder), full);
  expect({ keys, mistake }).toEqual({ keys: ['rule raft.one-vote-per-term'], mistake: undefined });
});

test('a step is not accused of resetting the timer because a part of it is unknown', async () => {
  const check = 'if (args.term < server.currentTerm) return { term: server.currentTerm, success: false };';
  const bug = inFile('raft/append-entries.ts')(check, `server.electionTimer.restart(); ${check}`);
  const { explanation, failure, wrongStep } = await explained('raft/election/stale-leader', [bug]);
  const { record } = explanation.run;
  const code = { ...record.code, paths: [...record.code.paths, `${MARK.gap}`] };
  const ruleWith = (facts) => {
    const steps = record.steps.map((step) => ({
      ...step,
      setBy: undefined,
      ...(step.event === wrongStep.event && facts),
    }));
    return explainRun({ ...record, code, steps }, failure).wrongStep?.rule;
  };
  expect(ruleWith({})).toBe('raft.leader-election/reset-timer');
  expect(ruleWith({ changes: [[['server'], UNREAD]] })).not.toBe('raft.leader-election/reset-timer');
  expect(ruleWith({ changes: [], ran: code.paths.length - 1 })).not.toBe('raft.leader-election/reset-timer');
});
