// Bugs for which a screen could easily say something false. Each test also checks that its run still invites that claim.

import { expect, test } from 'vitest';
import { ofKeyEvent } from '../../../src/failures/excerpts/wrong-step.ts';
import { explainRun } from '../../../src/failures/explain/explain-run.ts';
import { firstBroken } from '../../../src/failures/obligations/obligation.ts';
import { whyMissing } from '../../../src/failures/slice/control-dependences.ts';
import { endOf } from '../../../src/failures/slice/trace.ts';
import { raftVariables } from '../../../src/failures/trail/raft-variables.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import { STATE } from '../../../src/testkit/raft/lemmas/safety/state.ts';
import { hasGo } from '../../go/has-go.ts';
import { inFile } from '../../scenario/search/buggy.ts';
import { explained, screenOf, textOf } from '../../scenario/search/explained.ts';
import { explanationIn, planted } from './explain-bug.ts';

const WHOLE = { rows: Number.POSITIVE_INFINITY, columns: undefined };

test('a deposed leader without a timer is not accused of resetting it', async () => {
  const bug = inFile('raft/roles.ts')('    server.electionTimer.restart();\n  }', '  }');
  const screen = await screenOf('raft/persistence/figure-8-commit', [bug]);
  expect(screen).toMatch(/has started no election since it was deposed/);
  expect(screen).not.toMatch(/while such RPCs keep arriving|timer only/);
});

test('a silent server is not said to start when its timer fires', async () => {
  const head = 'export function startElection(server: Server): void {';
  const bug = inFile('raft/candidate.ts')(head, `${head}\n  if (server.role === 'follower') return;`);
  const screen = await screenOf('raft/election/initial-election', [bug]);
  expect(screen).toMatch(/server \d never sends an RPC/);
});

test('a refused copy of a request is not called its second application', async () => {
  const store = inFile('kvraft/kv-store.ts');
  const full = await explained('kvraft/service/duplicated-requests', [
    inFile('rsm/replicated-state-machine.ts')(
      'const { index, term, isLeader } =',
      'this.raft.start(command); this.raft.start(command);\nconst { index, term, isLeader } =',
    ),
    store('export class KVStore {', 'export class KVStore {\ncopies = 0;'),
    store(
      'if (this.hasApplied(write)) return;',
      'this.copies = this.hasApplied(write) ? this.copies + 1 : 1;\nif (this.copies === 2) return;',
    ),
    store('this.data.get(key)', "this.data.get('key' + key)"),
    store('this.data.set(write.key,', "this.data.set('key' + write.key,"),
  ]);
  expect(full.failure.message).toMatch(/took effect twice/);
  const entries = full.explanation.run.record.steps.flatMap(({ applies = [] }) => applies);
  const refused = entries.map(({ command }) => entries.find((each) => each.command === command).index + 1);
  const accused = textOf(full, WHOLE).match(/(?<=again, at index )\d+/g) ?? [];
  expect(accused.filter((index) => refused.includes(Number(index)))).toEqual([]);
});

test('a follower that resets its timer is not said to leave it running', async () => {
  const follower = inFile('raft/append-entries.ts');
  const screen = await screenOf('raft/election/initial-election', [
    follower('args.term < server', 'args.term <= server'),
    follower('  if (args.term <=', '  server.electionTimer.restart();\n  if (args.term <='),
    inFile('raft/leader.ts')('INTERVAL_MS = 100', 'INTERVAL_MS = 700'),
  ]);
  expect(screen).toContain('starts an election');
  expect(screen).not.toContain('timer running');
});

test('a list of numbers beside nextIndex is not taken for matchIndex', async () => {
  const { explanation } = await explained('raft/log/basic-agree', [
    inFile('raft/roles.ts')("server.role = 'leader';", "server.role = 'leader';\nserver.copies = [7, 7, 7];"),
  ]);
  const record = structuredClone(explanation.run.record);
  expect(raftVariables(explanation.run).matchIndex.at(-1)).toBe('.matchIndex');
  // Without its changes, the only other list with an element for each server is one that counts something else.
  for (const step of record.steps) step.changes = step.changes?.filter(([path]) => !path.includes('.matchIndex'));
  expect(raftVariables(new RecordedRun(record)).matchIndex).toBeUndefined();
});

test('a reduce task that has read a file is not said to have skipped it', async () => {
  const full = await explained('mapreduce/late-map', [
    inFile('mapreduce/run-map.ts')('writeAtomically(env, ', 'env.files.write('),
  ]);
  expect(full.failure).not.toBeNull();
  expect(textOf(full, WHOLE)).not.toContain('never reads');
});

test('an output file with a wrong name is not called temporary', async () => {
  const named = inFile('mapreduce/run-reduce.ts')(
    'writeAtomically(env, outputName(number),',
    "env.files.write('mr-out' + number,",
  );
  const { hint } = await explained('mapreduce/crash-in-write', [named]);
  expect(hint.text).toMatch(/writes mr-out\d\n/);
  expect(hint.text).not.toContain('temporary');
});

test('a crash over the key `constructor` is not blamed on a write that was still going on', async () => {
  const map = inFile('mapreduce/run-map.ts');
  const screen = await screenOf('mapreduce/wc', [
    map('await Promise.all(', 'void Promise.all('),
    map('writeAtomically(env, ', 'env.files.write('),
    inFile('mapreduce/run-reduce.ts')('known = values.get(key);', 'known = ({})[key] ?? values.get(key);'),
  ]);
  expect(screen).toMatch(/^> \d+ │ else known\.push\(value\);/m);
  expect(screen).not.toContain('has not finished when the file is read');
});

test('a function keeps its name if another module has one of the same name', async () => {
  const twin = 'function isUpToDate() {\nreturn Object.keys({}).length;\n}\nisUpToDate();\n';
  const { code } = await explained('raft/election/initial-election', [
    inFile('raft/roles.ts')('export function becomeFollower', `${twin}export function becomeFollower`),
  ]);
  const names = code.code.functions.map(({ name }) => name);
  expect(names.filter((name) => name.startsWith('isUpToDate'))).toEqual(['isUpToDate', 'isUpToDate']);
});

test('an empty snapshot counts as saved only if the persister stores what it is given', async () => {
  const bug = inFile('raft/server.ts')('saveState(this.encodeState())', "save(this.encodeState(), '')");
  const { explanation, question, folder, sources } = await explained('raft/snapshots/snapshot-install', [bug]);
  const rulesWith = (body: string) => {
    const texts = new Map([['persister.go', `package raft\nfunc (ps *Persister) Save(data []byte) { ${body} }\n`]]);
    const record = { ...explanation.run.record, original: {} };
    const full = explainRun(record, null, { ...sources, submission: { folder, texts } });
    return (firstBroken(STATE, { run: full.explanation.run, code: full.code, question }) ?? []).map(({ rule }) => rule);
  };
  expect(rulesWith('ps.data = data')).toContain('raft.durability/save-snapshot');
  expect(rulesWith('if data != nil { ps.data = data }')).not.toContain('raft.durability/save-snapshot');
});

test.skipIf(!hasGo())('a sentence about one goroutine does not introduce the lines of another', async () => {
  const bug = {
    solution: 'go',
    test: '2B/basic-agree',
    patches: [
      { file: 'src/raft/raft.go', find: 'rf.applyCh <- msg', replace: 'msg.CommandIndex++; rf.applyCh <- msg' },
    ],
  };
  const full = await explanationIn(planted(bug).folder, bug);
  const { run } = full.explanation;
  const { trace } = run.sources;
  // In this step, the handler of a reply commits an entry, and wakes the applier.
  const step = run.record.steps.find(({ applies }) => applies);
  const [, , site] = step.changes.find(([path]) => path.at(-1) === '.commitIndex');
  const { stmt } = trace.executionsIn(step).find((each) => each.stmt.func.name === 'applier');
  const { event } = step;
  const explanation = { run, decisiveEvents: [event], keyEvents: [{ event, node: null, site, text: 'it commits' }] };
  const suspects = [{ file: stmt.func.file, line: stmt.line, event }];
  const passages = ofKeyEvent({
    full: { ...full, explanation, suspects, question: {} },
    sources: run.sources,
    cause: {},
    valuesAt: () => [],
  });
  expect(
    passages.slice(0, 2).map(({ lead, subjects }) => [lead, subjects[0].execution.stmt.func === stmt.func]),
  ).toEqual([
    ['it commits', false],
    ['Another goroutine runs in the same step', true],
  ]);
});

test('a snapshot that is sent with a wrong index is not blamed on the leader’s nextIndex', async () => {
  const leader = inFile('raft/leader.ts');
  const screen = await screenOf('raft/snapshots/longer-tail', [
    leader('lastIncludedIndex: server.log.lastIncludedIndex,', 'lastIncludedIndex: 1,'),
    leader('lastIncludedTerm: server.log.lastIncludedTerm,', 'lastIncludedTerm: 1,'),
    leader(
      'recordMatch(server, peer, args.lastIncludedIndex);',
      'server.nextIndex[peer] = server.log.lastIncludedIndex + 1;',
    ),
  ]);
  expect(screen).toMatch(/sends InstallSnapshot up to index 1, although/);
  expect(screen).not.toMatch(/goes on after/);
});

test.skipIf(!hasGo())('a loop that nobody starts is not missed if a running loop does its work', async () => {
  const loops = ['oldApplier() {\nfor {\nrf.lastApplied++', 'oldTimer() {\nfor {\nrf.votedFor = 0'];
  const find = '// persist saves';
  const replace = loops.map((loop) => `func (rf *Raft) ${loop}\n}\n}\n`).join('') + find;
  const bug = {
    solution: 'go',
    test: '2B/basic-agree',
    patches: [
      { file: 'src/raft/raft.go', find: 'rf.applyCh <- msg', replace: 'msg.CommandIndex++; rf.applyCh <- msg' },
      { file: 'src/raft/raft.go', find, replace },
    ],
  };
  const { sources, record } = (await explanationIn(planted(bug).folder, bug)).explanation.run;
  const until = endOf(record.steps.find(({ applies }) => applies));
  const leadsFor = (name) => {
    const stmt = sources.trace.program.stmts.find(({ func, assignments }) => func.name === name && assignments.length);
    return whyMissing(sources, { kind: 'missing', stmt, since: until, until }).map(([, lead]) => lead.note);
  };
  expect(['oldApplier', 'oldTimer'].map(leadsFor)).toEqual([[], ['nothing calls oldTimer() here']]);
});
