import { expect } from 'vitest';
import { Explanation } from '../../../../../../src/failures/explain/explanation.ts';
import { sentenceOf } from '../../../../../../src/failures/record/row.ts';
import { RecordedRun } from '../../../../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import { check, type ExplainedBug } from './check.ts';

function keyEventsOf({ explanation }: ExplainedBug): string {
  return explanation.keyEvents
    .map((each) => `${each.isCause ? 'cause' : each.role}: ${sentenceOf(explanation.run, each)}`)
    .join('\n');
}

/** The wrong step's rule and words, and the first three lines behind it. */
function wrongStepOf({ explanation, suspects }: ExplainedBug): string[] {
  const mistake = explanation.keyEvents.find(({ role }) => role === 'mistake');
  return [`${mistake.rule}: ${sentenceOf(explanation.run, mistake)}`, ...suspects.slice(0, 3).map(({ text }) => text)];
}

export const WRONG_STEPS = [
  check('a repeated write leads to the retry with another number', ['K08'], (full) => {
    expect(keyEventsOf(full)).toMatch(/mistake: clerk 0 retries its append with seq \d+ instead of \d+/);
  }),

  check('configurations that differ lead to the join that has made them', ['C01'], (full) => {
    expect(keyEventsOf(full)).toMatch(/mistake: .* applies join.*makes another configuration 1 than controller/);
  }),

  check('a lost write leads to the configuration that was stored too early', ['H08'], (full) => {
    expect(keyEventsOf(full)).toMatch(/cause: controller.* stores configuration \d+, although .* has not confirmed/);
  }),

  check('a matchIndex beyond what was sent is blamed where it is written', ['R22'], (full) => {
    expect(full.failure.kind).toBe('safety');
    expect(wrongStepOf(full)).toEqual([
      'raft.commit-needs-a-majority/match-sent: server 2 sets matchIndex[0] to 3, although server 0 has acknowledged only index 1 in term 1',
      'server.matchIndex[peer] = Math.max(server.matchIndex[peer]!, index);',
      'if (reply.success) {',
      'recordMatch(server, peer, server.log.lastIndex);',
    ]);
  }),

  check('a miscounted vote is shown with the checks of the function that got the reply', ['R40'], (full) => {
    expect(full.failure.kind).toBe('safety');
    expect(wrongStepOf(full)).toEqual([
      'raft.leader-needs-a-majority: server 4 counts the vote of server 3 twice in term 3',
      'else if (reply.voteGranted && isStillCandidate(server, election)) countVote(server, election, peer);',
      'if (reply.term > server.currentTerm) becomeFollower(server, reply.term);',
      'if (reply === undefined || server.killed) return;',
    ]);
  }),

  check('a wrong vote is found although a request was sent before the first election', ['R07'], (full) => {
    const { explanation, failure } = full;
    const record = structuredClone(explanation.run.record);
    // A server asks for a vote in term 0, in a step of its own after the boots.
    const vote = record.messages.find(({ method }) => method === 'RequestVote');
    const args = record.texts.push(JSON.stringify({ ...explanation.run.value(vote.args), term: 0 })) - 1;
    const at = record.steps.findIndex(({ event }) => event === vote.sent);
    const { atMs, node } = record.steps[at];
    const event = vote.sent - 0.5;
    const early = record.messages.push({ from: node, to: vote.to, method: vote.method, args, sent: event }) - 1;
    record.steps.splice(at, 0, { event, atMs, node, told: 'timer', sends: [early] });
    const { keyEvents } = new Explanation(new RecordedRun(record), failure);
    expect(keyEvents.find(({ role }) => role === 'mistake')?.rule).toBe('raft.election-restriction');
  }),
];
