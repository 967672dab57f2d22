import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { wordedTable } from '../../../src/failures/record/table.ts';
import { runScenario } from '../../scenario/services/run-scenario.ts';
import { explanationIn, planted } from './explain-bug.ts';

const REPEATS = ['K03', 'K04', 'K08', 'K26', 'K32', 'K33', 'S03', 'S20', 'S22', 'KA01'];
/** The other bugs that would lose a write are caught before a client can see it, or make the store hang. */
const LOSES = ['K09', 'K18', 'K28', 'K29', 'K30', 'S06', 'S13', 'S14', 'S25', 'S26', 'KA07', 'H05', 'H12', 'Q06'];

/** Their tests end at the first get that lacks the write, and only a later get could prove that it is gone. */
const MAY_LOSE = ['S02', 'S28', 'H02'];

test.each(REPEATS)('%s is said to repeat a write', async (id) => {
  expect((await runScenario(labBug(id))).failure.message).toMatch(/^(an append|a put) took effect (twice|again)/);
});

test.each(LOSES)('%s is said to lose a write', async (id) => {
  expect((await runScenario(labBug(id))).failure.message).toMatch(
    /acknowledged (write|put)|did not find a key that an earlier put had created/,
  );
});

test.each(MAY_LOSE)('%s is only said to return a stale value', async (id) => {
  expect((await runScenario(labBug(id))).failure.message).toBe('a get returned a stale value');
});

async function tableOf(id: string): Promise<string> {
  const { scenario, patches } = labBug(id);
  const bug = { solution: 'typescript', test: scenario, patches } as const;
  const { explanation, table } = await explanationIn(planted(bug).folder, bug);
  const { title, rows } = wordedTable(explanation.run, table);
  return [title, ...rows.map(({ who, text }) => `${who.replace(/^.* ms /, '')} ${text}`)].join('\n');
}

test('each execution of a repeated write has its server, its index and its ids', async () => {
  const table = await tableOf('K08');
  expect(table).toMatch(/^The history of key "k", in which append\(".*"\) is executed twice\n/);
  const executions = [
    ...table.matchAll(/^server \d applies append.* at index (\d+), with clientId \w+ and seq (\d+): /gm),
  ];
  expect(new Set(executions.map(([, index]) => index)).size).toBe(2);
  expect(new Set(executions.map(([, , seq]) => seq)).size).toBe(2);
});

test('a put whose repetition no history can prove is seen in the server’s variables', async () => {
  expect(await tableOf('KA03')).toMatch(/^The history of key "k", in which put\(.*\) is executed twice\n/);
});

test('a put that comes back is called overwritten, since only the server’s variables show its repetition', async () => {
  const { failure } = await runScenario(labBug('K14'));
  expect(failure.message).toBe('a get returned a value that a later put had overwritten');
  expect(await tableOf('K14')).toMatch(/^The history of key "put 0", in which put\(.*\) is executed twice\n/);
});

test.each(['K09', 'S13'])('the lost write of %s is not said to be executed twice', async (id) => {
  expect(await tableOf(id)).toMatch(/^The history of key ".*", in short\n/);
});

test('a value that grows is shown from shortly before its first difference', async () => {
  expect(await tableOf('KA01')).toMatch(/"…(.+)" → "…\1x 0 \d y"/);
});

test.each([
  ['K02', 'after-apply'],
  ['K15', 'only-duplicates'],
  ['K16', 'own-number'],
  ['K17', 'own-entry'],
  ['K30', 'execute'],
  ['K13', 'at-apply'],
  ['S03', 'move-table'],
  ['S06', 'after-handover'],
  ['S33', 'before-arrival'],
])('the write of %s breaks the rule %s', async (id, rule) => {
  const { scenario, patches } = labBug(id);
  const bug = { solution: 'typescript', test: scenario, patches } as const;
  expect((await explanationIn(planted(bug).folder, bug)).wrongStep.rule.split('/')[1]).toBe(rule);
});
