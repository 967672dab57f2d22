import { expect, test } from 'vitest';
import { attemptsOf } from '../../../src/failures/record/requests.ts';
import { KeyLog } from '../../../src/failures/store/entries.ts';
import { linkOf } from '../../../src/failures/store/link-of.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';

const NODES = { A: 'server-100-0', A2: 'server-100-1', B: 'server-101-0', c: 'clerk 0', d: 'clerk 1' };

/**
 * The trail of a run on the key "k". Each clause is a step, such as `c appends x` or `A applies x 2`. A write is known by its text, and
 * `x:1` gives it the request number 1.
 */
function trailIn(story: string, { encode = (command) => command, divergences = [] } = {}) {
  const [steps, messages, texts, holdings] = [[], [], [], []];
  const textOf = (value) =>
    texts.includes(JSON.stringify(value))
      ? texts.indexOf(JSON.stringify(value))
      : texts.push(JSON.stringify(value)) - 1;
  const nodeOf = (name) => Object.keys(NODES).indexOf(name);
  const [writes, values, path] = [new Map(), new Map(), ['.data', '["k"]']];
  for (const [at, clause] of story.split(', ').entries()) {
    const [who, verb, what, more] = clause.split(' ');
    const [event, node, write] = [at + 1, nodeOf(who), writes.get(what)];
    const step = { event, atMs: event, node, told: 'timer', ...(who < 'a' && { role: { term: 1, isLeader: true } }) };
    const entry = { index: Number(more), command: textOf(encode(write?.args ?? { key: 'other', value: what })) };
    steps.push(step);
    if (verb === 'appends') {
      const [value, seq = event] = what.split(':');
      const args = { key: 'k', value, seq: `n${seq}` };
      const message = {
        from: node,
        to: nodeOf(more ?? 'A'),
        method: 'Do',
        args: textOf(args),
        sent: event,
        arrived: event + 1,
      };
      writes.set(what, { args, message });
      messages.push(message);
      step.call = { method: 'append', args: textOf(['k', value]) };
    }
    if (verb === 'starts') step.starts = [{ ...entry, isLeader: true }];
    if (verb === 'applies') step.applies = [entry];
    if (verb === 'replies')
      Object.assign(write.message, { replied: event, returned: event + 1, value: textOf({ err: more ?? 'OK' }) });
    if (verb === 'returns') step.returns = [{ method: 'append', calledAt: write.message.sent, value: textOf(null) }];
    if (verb === 'sends')
      messages.push({
        from: node,
        to: nodeOf(more),
        method: 'Move',
        args: textOf({ data: what }),
        sent: event,
        arrived: event,
      });
    if (verb === 'has' || verb === 'installs') {
      const [old, value] = [values.get(who), JSON.stringify(what)];
      holdings.push({
        step,
        path,
        site: verb === 'has' ? 1 : 2,
        old,
        value,
        whole: JSON.stringify(value),
        isRestore: false,
      });
      values.set(who, value);
    }
  }
  const nodes = Object.values(NODES).map((name) => ({ name, kind: name.startsWith('clerk') ? 'client' : 'server' }));
  const run = new RecordedRun({ nodes, steps, messages, texts, stops: [], faults: [], code: {} });
  const operation = attemptsOf(run)
    .toSorted((a, b) => (a.end ?? 0) - (b.end ?? 0))
    .at(-1);
  const question = { kind: 'wrong-value', evidence: [] };
  const code = { hasEffect: () => false };
  return { run, question, code, key: 'k', operation, holdings, marks: ['["k"]', '[5]'], divergences };
}

const linkIn = (story: string, options?) => linkOf(trailIn(story, options))?.kind;

/** A write that goes right. */
const done = (text, value, index, server = 'A') =>
  `c appends ${text} ${server}, ${server} starts ${text} ${index}, ${server} applies ${text} ${index}, ${server} has ${value}, ${server} replies ${text}, c returns ${text}`;
const FIRST = done('one:1', 'one', 1);
const ENDS = 'A replies two, c returns two';

test.each([
  ['a write that goes right', done('two', 'onetwo', 2), undefined],
  ['an index that goes to another command', `c appends two, A starts two 2, A applies other 2, ${ENDS}`, 'other-entry'],
  [
    'a write that another leader has committed',
    `c appends two, A starts two 2, A applies other 2, A2 applies two 3, A2 has onetwo, ${ENDS}`,
    undefined,
  ],
  ['a reply before the entry is applied', `c appends two, A starts two 2, ${ENDS}, A applies two 2`, 'too-early'],
  ['a reply without an entry', `c appends two, ${ENDS}`, 'unlogged'],
  ['a number that was used before', 'd appends two:1, A replies two:1, d returns two:1', 'same-ids'],
  [
    'a clerk that takes a refusal for a success',
    'c appends two, A replies two ErrWrongLeader, c returns two',
    'unanswered',
  ],
  ['a write that has not returned', 'c appends two, A starts two 2, A applies other 2', undefined],
  ['an entry that changes nothing', `c appends two, A starts two 2, A applies two 2, ${ENDS}`, 'no-effect'],
  [
    'an entry that stores a wrong value',
    `c appends two, A starts two 2, A applies two 2, A has TWO, ${ENDS}`,
    undefined,
  ],
  [
    'a retry that is rightly skipped',
    `c appends two, A starts two 2, A applies two 2, A has onetwo, A applies two 3, ${ENDS}`,
    undefined,
  ],
  [
    'a retry that is executed',
    `c appends two, A starts two 2, A applies two 2, A has onetwo, A applies two 3, A has onetwotwo, ${ENDS}`,
    'twice',
  ],
  [
    'the same text from another clerk',
    `d appends two:8, A starts two:8 2, A applies two:8 2, A has onetwo, c appends two, ${ENDS}`,
    'unlogged',
  ],
  ['a write after the key has left', `A sends one B, B installs one, ${done('two', 'onetwo', 2)}`, 'after-handover'],
  [
    'a write after the key has come back',
    `A sends one B, B installs one, B sends one A, ${done('two', 'onetwo', 2)}`,
    undefined,
  ],
  ['a write that the key takes along', `${done('two', 'onetwo', 2)}, A sends onetwo B, B installs onetwo`, undefined],
  [
    'a write before the key has arrived',
    `c appends two B, B starts two 1, B applies two 1, B has two, A sends one B, B installs one, B replies two, c returns two`,
    'before-arrival',
  ],
  [
    'a copy that arrives twice',
    `A sends one B, B installs one, ${done('two', 'onetwo', 1, 'B')}, B installs one, ${done('six', 'onesix', 2, 'B')}`,
    undefined,
  ],
])('%s', (_, story, kind) => {
  expect(linkIn(`${FIRST}, ${story}`)).toBe(kind);
});

test('a write is not called uncommitted if the log hides its commands', () => {
  const encode = (command) => btoa(JSON.stringify(command));
  expect(linkIn(`${FIRST}, ${done('two', 'onetwo', 2)}`, { encode })).toBeUndefined();
});

test('an entry that is skipped after a wrong restore is not blamed', () => {
  const divergences = [{ odd: { restore: { event: 6, node: 0 } } }];
  expect(linkIn(`${FIRST}, c appends two, A starts two 2, A applies two 2, ${ENDS}`, { divergences })).toBeUndefined();
});

test.each([
  ['one server executes both', 'A applies two 2, A applies two 3, A has two, A has twotwo', [2, 3]],
  [
    'two servers execute one each',
    'A applies two 2, A applies two 3, A has two, A2 applies two 2, A2 applies two 3, A2 has two',
    [undefined, undefined],
  ],
])('the indices at which a write with two entries is executed, if %s', (_, story, indices) => {
  const { run, operation, holdings } = trailIn(`c appends two, ${story}, ${ENDS}`);
  expect(new KeyLog(run, 'k').executedIn(operation, holdings).map((entry) => entry?.index)).toEqual(indices);
});
