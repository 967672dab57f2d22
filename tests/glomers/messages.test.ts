import { expect, test } from 'vitest';
import type { Flags } from '../../src/labs/glomers/flags.ts';
import { typedTest } from '../../src/labs/glomers/typed-test.ts';
import { runScript } from './run-script.ts';

/** The verdict on a node that runs some code for each message. `reply` is the right answer to `init` and `echo`. */
async function verdictOn(code: string, flags: Flags = {}): Promise<string> {
  const script = `const send = (message) => console.log(JSON.stringify(message)); const ids = new Set();
    require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const got = JSON.parse(line);
      const body = { type: got.body.type + '_ok', in_reply_to: got.body.msg_id, echo: got.body.echo };
      const reply = { src: got.dest, dest: got.src, body };
      ${code}
    });`;
  const labTest = typedTest({ workload: 'echo', 'node-count': 1, 'time-limit': 1, rate: 20, ...flags });
  const { status, failure } = await runScript(script, labTest);
  return failure?.message ?? status;
}

test.each([
  ['send({ ...reply, src: "" })', 'n0 wrote invalid output: a message from a sender that does not exist'],
  ['send({ ...reply, type: body.type })', 'n0 wrote invalid output: a message with an unexpected field: type'],
  ['send({ ...reply, id: "1" })', 'n0 wrote invalid output: a message whose id is not an integer'],
  ['body.msg_id = "m1"; send(reply)', 'the reply of n0 to echo has a wrong field msg_id'],
  ['body.msg_id = null; send(reply)', 'the reply of n0 to echo has a wrong field msg_id'],
  ['body.msg_id = 2 ** 62; send(reply)', 'passed'],
  ['console.log(JSON.stringify(reply).replace(/_to":\\d+/, "$&.0"))', 'n0 did not answer init'],
  ['console.log("%s", reply)', 'n0 wrote invalid output: a line that is not a message'],
  ['console.log(require("util").inspect(reply))', 'n0 wrote invalid output: a line that is not a message'],
  ['console.log("%j", reply)', 'passed'],
  ['process.stdout.write(JSON.stringify(reply))', 'n0 wrote invalid output: a message without a newline'],
  ['process.stdout.write(JSON.stringify(reply)); send(reply)', 'n0 wrote invalid output: a message without a newline'],
  ['process.stdout.write(JSON.stringify(reply)); setTimeout(() => console.log(), 1)', 'passed'],
])('a node that does `%s`: %s', async (code, expected) => {
  expect(await verdictOn(code)).toBe(expected);
});

test('each message has an id of its own, whatever id its sender gave it', async () => {
  const code = `if (!line.startsWith('{"id":') || line.split('"id"').length > 2 || ids.has(got.id)) throw new Error(line);
    ids.add(got.id);
    if (got.body.type === 'hello') return;
    send({ ...reply, id: got.id });
    send({ id: 0, src: got.dest, dest: 'n1', body: { type: 'hello' } });`;
  expect(await verdictOn(code, { 'node-count': 2 })).toBe('passed');
});

test('a service answers the client under whose name a node has asked', async () => {
  const code = `if (got.body.type === 'init') send(reply); else send({ ...got, dest: 'lin-kv' });`;
  expect(await verdictOn(code, { workload: 'lin-kv' })).toBe('passed');
});

test('null is an empty list, but no empty map', async () => {
  const code = `Object.assign(body, { send: { offset: ids.add(line).size }, poll: { msgs: {} }, list_committed_offsets: { offsets: null } }[got.body.type]); send(reply)`;
  expect(await verdictOn(code, { workload: 'kafka' })).toBe(
    'every reply to list_committed_offsets has null as its offsets',
  );
});

test('the consistency models have the names that Elle has for them', () => {
  for (const name of ['repeatable-read', 'strong-session-serializable', 'strong-snapshot-isolation']) {
    expect(typedTest({ workload: 'txn-list-append', 'consistency-models': name }).name).toContain(name);
  }
});
