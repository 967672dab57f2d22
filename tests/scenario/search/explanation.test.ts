import { expect, test } from 'vitest';
import { LAB_BUGS } from '../../../reference/planted-bugs/labs/index.ts';
import { DETAIL, type TimelineRow } from '../../../src/failures/explain/explained-events.ts';
import { Explanation } from '../../../src/failures/explain/explanation.ts';
import { describeStep } from '../../../src/failures/record/describe-step.ts';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import { RunRecorder } from '../../../src/testkit/lab-test/observed-run/run-recorder.ts';
import type { RunFailure, TestRun } from '../../../src/testkit/lab-test/test-run.ts';
import { type Patch, raftBundle, raftTest, runRaft } from '../harness/raft-run.ts';

const VOTES_TWICE: Patch = {
  file: 'raft/request-vote.ts',
  from: 'return server.votedFor === null || server.votedFor === candidateId;',
  to: 'return candidateId >= 0;',
};

/** The leader goes back one entry too few, and never reaches the conflict. */
const REPEATS_ITSELF: Patch = {
  file: 'raft/leader.ts',
  from: 'return lastOfTerm === undefined ? xIndex : lastOfTerm + 1;',
  to: 'return lastOfTerm === undefined ? xIndex + 1 : lastOfTerm + 2;',
};

async function record(id: string, ...patches: Patch[]): Promise<{ run: TestRun; recorded: RecordedRun }> {
  const recorder = new RunRecorder();
  const run = await runRaft(await raftBundle(...patches), raftTest(id), 1, {
    ...recorder.options,
    notesPlaces: false,
  });
  return { run, recorded: new RecordedRun(recorder.recordOf(run)) };
}

function tell(run: RecordedRun, row: TimelineRow): string {
  const at = `${row.atMs.toFixed(1)} ms`;
  if (row.kind === 'fault') return `${at}  ${row.faults.map(({ text }) => text).join(', ')}`;
  if (row.kind === 'fold') return `${at}  … ${row.text}`;
  return `${at}  ${run.name(row.step.node)} ${describeStep(run, row.step).text}`;
}

test('the explanation of two votes is the votes, what led to them, and the faults and leaders between them', async () => {
  const { run, recorded } = await record('raft/election/many-elections', VOTES_TWICE);
  const explanation = new Explanation(recorded, run.failure as RunFailure);
  expect(explanation.rows().map((row) => tell(recorded, row))).toMatchInlineSnapshot(`
    [
      "0.0 ms  … 16 events",
      "420.8 ms  server 2 becomes leader of term 1",
      "421.1 ms  … 22 events",
      "468.0 ms  disconnect server 2, disconnect server 5, disconnect server 4",
      "518.0 ms  … 5 events",
      "842.1 ms  server 3 starts an election for term 2",
      "843.3 ms  server 6 votes for server 3",
      "843.8 ms  … 4 events",
      "845.5 ms  server 3 becomes leader of term 2",
      "846.6 ms  … 11 events",
      "923.0 ms  reconnect server 2, reconnect server 5, reconnect server 4",
      "939.4 ms  server 4 starts an election for term 2",
      "940.4 ms  … 1 event",
      "940.6 ms  server 6 votes for server 4",
    ]
  `);
  expect(explanation.decisiveEvent).toBe(run.failure?.event);
});

test('every event has a row of its own once the folds around it are open', async () => {
  const { recorded } = await record('raft/election/re-election');
  const explanation = new Explanation(recorded, {
    kind: 'liveness',
    property: 'agreement',
    expected: '',
    actual: '',
    event: 0,
    evidence: [],
  });
  const { steps } = recorded.record;
  for (const { event } of [steps[0]!, steps[Math.floor(steps.length / 2)]!, steps.at(-1)!]) {
    const opened = explanation.reveal(event, DETAIL.explanation, new Set());
    expect(
      explanation.rows(DETAIL.explanation, opened).some((row) => row.kind === 'step' && row.moment === event),
    ).toBe(true);
  }
  expect(explanation.rows(DETAIL.everything).filter(({ kind }) => kind === 'step')).toHaveLength(steps.length);
});

test('a mistake that no checker sees is found in what servers save and send', async () => {
  const found: Record<string, string | undefined> = {};
  for (const { id, scenario, patches } of LAB_BUGS.filter(({ id }) => /^R(20|30|37|52|53)$/.test(id))) {
    const bug = patches.map(({ file, find, replace }) => ({ file, from: find, to: replace }));
    const { run, recorded } = await record(scenario, ...bug);
    const { keyEvents } = new Explanation(recorded, run.failure as RunFailure);
    const mistake = keyEvents.find(({ role, certainty }) => role === 'mistake' && certainty !== 'seen');
    found[id] = mistake && sentenceOf(recorded, mistake);
  }
  expect(found).toMatchInlineSnapshot(`
    {
      "R20": "server 4 replaces a conflicting entry, but keeps index 5 of term 1 after index 2 of term 2",
      "R30": "server 2 never returns from snapshot(9)",
      "R37": "server 2 sends nothing for 0.6 s as leader, while it waits for server 0 to reply to AppendEntries",
      "R52": "server 1 removes index 14 from its log because of an InstallSnapshot that ends at index 9, although no entry conflicts",
      "R53": "server 2 sends server 0 only heartbeats, although index 2 is committed and server 0 has not applied it",
    }
  `);
});

test('a leader that repeats itself until the test gives up is told once, with the number of times', async () => {
  const { run, recorded } = await record('raft/persistence/figure-8-commit', REPEATS_ITSELF);
  expect(run.failure?.kind).toBe('liveness');
  const { keyEvents } = new Explanation(recorded, run.failure as RunFailure);
  expect(keyEvents.map((each) => `${each.role}: ${sentenceOf(recorded, each)}`)).toMatchInlineSnapshot(`
    [
      "before: server 0 rejects AppendEntries from server 1 at index 2",
      "mistake: server 1 is rejected, and sends server 0 the same AppendEntries 3,239 times",
      "consequence: server 0 rejects the same AppendEntries from server 1 again, after 3,239 rejections",
    ]
  `);
});
