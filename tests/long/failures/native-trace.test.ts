import { cpSync, mkdtempSync, readFileSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { known } from '../../../src/base/assert.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { explainRun } from '../../../src/failures/explain/explain-run.ts';
import { ProbePlan } from '../../../src/failures/prints/probe-plan.ts';
import { withReadings } from '../../../src/failures/prints/with-readings.ts';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { Originals } from '../../../src/languages/go/build/go-test/originals.ts';
import { type OriginalRequest, OriginalRunner } from '../../../src/languages/go/go-test/original-runner.ts';
import { heldFiles } from '../../../src/languages/go/handout/held-files.ts';
import { drawnHolds } from '../../../src/languages/go/native/hold-plan.ts';
import type { RunRecord } from '../../../src/testkit/lab-test/observed-run/run-record.ts';
import { labs } from '../../cli/in-process.ts';
import { handout2026 } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';

const runner = new OriginalRunner({ limits: { memoryMb: 1_024, cpuS: 600 } });
const lacksMachine = !hasGo() || whyNoNativeMachine();
afterAll(() => runner.close());

/** Makes a run as a report does: first without a record, and then with a trace that has to match it. */
async function traced(built: Originals, top: string, request: Omit<OriginalRequest, 'seed'> & { seed?: number }) {
  const plain = await runner.run(built, { seed: 1, ...request });
  const bounds = { known: plain, mayEndEarly: true };
  const run = await runner.run(built, { seed: 1, ...request, records: 'steps', bounds });
  expect(run.digest).toBe(plain.digest);
  const record = known(run.end.record, 'record');
  const sources = { submission: { folder: top }, map: built.stackMap(top) };
  return { plain, record, full: known(explainRun(record, plain.failure, sources), 'explanation') };
}

describe.skipIf(lacksMachine)('the trace of a native service', () => {
  const top = join(realpathSync(mkdtempSync(join(tmpdir(), 'labs-'))), 'traced');
  const explain = (name: string, ...words: string[]) =>
    labs(['explain', `kv/${name}@1`, ...words, '--course', 'handout'], { cwd: top });
  let built: Originals;
  let source: string[];
  beforeAll(async () => {
    cpSync(packagePath('tests', 'go', 'traced'), top, { recursive: true });
    source = readFileSync(join(top, 'kv', 'kv.go'), 'utf8').split('\n');
    built = await Originals.build({ top, folder: 'kv', machine: 'native' });
  });

  test('keeps following a server when clerks fill its table, and says which clerks it has dropped', async () => {
    const { record } = await traced(built, top, { name: 'TestManyClerks' });
    const changes = record.steps.flatMap(({ changes = [] }) =>
      changes.map(([path, value]) => `${path.join('')} ${value}`),
    );
    expect(changes).toContain('.kv.data["kept"] "1"');
    expect(changes).toContain('.ck …');
  });

  test('gives each change to the statement that has made it', async () => {
    const { record, full } = await traced(built, top, { name: 'TestMixedWrites' });
    const changes = record.steps.flatMap(({ node, changes = [] }) => (node === 0 ? changes : []));
    const rows = changes.map(([path, , site]) => {
      const { line = 0 } = full.code?.statementAt(site) ?? {};
      return `${path.join('')}: ${source[line - 1]?.trim() ?? 'nobody'}`;
    });
    expect(rows).toMatchInlineSnapshot(`
      [
        ".kv: nobody",
        ".kv.data: kv := KVServer{data: map[string]string{}}",
        ".kv.slots: kv.slots = make([]int, 5)",
        ".kv.tasks: kv.tasks = []*task{{}, {}}",
        ".kv.rounds: kv := KVServer{data: map[string]string{}}",
        ".kv.hits: kv := KVServer{data: map[string]string{}}",
        ".kv.tester: kv := KVServer{data: map[string]string{}}",
        ".kv.data["mixed"]: kv.data[args.Key] = args.Value",
        ".kv.slots[0]: kv.slots[0] = 7",
        ".kv.slots[1]: kv.slots[1] = 8",
        ".kv.slots[3]: kv.slots[slot] = 7",
        ".kv.slots[4]: sort.Ints(rest)",
        ".kv.tasks[0].Value: first.Value = "through a pointer"",
        ".kv.tasks[1].Value: kv.tasks[1].Value = "directly"",
        ".kv.rounds: for ; kv.rounds < 20; kv.rounds++ {",
        ".kv.hits: return atomic.AddInt64(&kv.hits, 1)",
      ]
    `);
    expect(record.nodes.map(({ name }) => name)).toEqual(['kv server', 'client 0', 'client 1']);
  });

  test('does not take the tester’s state for that of a server', async () => {
    const { record } = await traced(built, top, { name: 'TestWithTester' });
    const paths = record.steps.flatMap(({ changes = [] }) => changes.map(([path]) => path.join('')));
    expect(paths.filter((path) => path === '.kv.hits')).toHaveLength(3);
    expect(paths).not.toContain('.kv.tester.others');
  });

  test('ends soon after a wrong result that the test notices late', async () => {
    const { plain, record, full } = await traced(built, top, { name: 'TestLateComplaint' });
    expect(record.runEndMs).toBe(plain.virtualMs);
    expect(record.endMs).toBeLessThan(plain.virtualMs / 10);
    expect(full.explanation.keyEvents.map((each) => sentenceOf(full.explanation.run, each))).toMatchInlineSnapshot(`
      [
        "client 0 is told that its put("lost", "1") is done",
        "kv server answers client 0’s get("lost") with """,
      ]
    `);
  });

  test('is left out if its wrong result comes too late', async () => {
    const recordOf = async (name: string) => {
      const known = await runner.run(built, { seed: 1, name });
      const bounds = { known, mayEndEarly: true, tracedEventsMax: 15_000 };
      return (await runner.run(built, { seed: 1, name, records: 'steps', bounds })).end.record;
    };
    expect((await recordOf('TestLateComplaint'))?.code).toBeDefined();
    expect(await recordOf('TestLateLoss')).toBeUndefined();
  });

  test('finds no wrong result if a client has a method that may write unseen', async () => {
    const { full } = await traced(built, top, { name: 'TestCleared' });
    expect([full.code !== undefined, full.explanation.keyEvents]).toEqual([true, []]);
  });

  test('of a hang names the call that never returns, and not a slow one before it', async () => {
    const { plain, record, full } = await traced(built, top, { name: 'TestSlowThenStuck' });
    expect([plain.virtualMs, Math.round(record.endMs / 1_000)]).toEqual([600_000, 48]);
    expect(full.stall.map(({ text }) => text)).toMatchInlineSnapshot(`
      [
        "at 48 s, client 0 has been in Get("never") since 40,003 ms; in the last 3 s: Get to kv server got {Value: "", IsBusy: true} (30 times)",
        "at 48 s, kv server answers the request Get {Key: "never", Value: ""}",
      ]
    `);
  });

  test('does not count if the traced build makes another run', async () => {
    const { record } = await traced(built, top, { name: 'TestDependsOnBuild' });
    expect(record.code).toBeUndefined();
    expect((await explain('TestDependsOnBuild', '--var', 'data')).stderr).toMatchInlineSnapshot(`
      "error: no executed statements or variable values were recorded in this test run: too real
      hint:  a test of the course has them only for servers and clerks that labs recognizes, and only if recording them leaves the run unchanged; leave out the option
      "
    `);
    expect((await explain('TestDependsOnBuild', '--at', '1')).stdout).toContain('could not be recorded');
  });

  test('answers --var, --at and --print, and says where it ends', async () => {
    const { stdout: history } = await explain('TestMixedWrites', '--var', 'hits');
    expect(history).toMatchInlineSnapshot(`
      "hits, in kv: 2 changes
        0 ms #1  kv server  hits = 0 [kv/kv.go:33]
      1.1 ms #5  kv server  hits 0 → 1 [kv/kv.go:73]
      "
    `);
    const event = known(/#(\d+) .*0 → 1/.exec(history)?.[1], 'event of the write');
    const { stdout: step } = await explain('TestMixedWrites', '--at', event, '--all');
    expect(step).toMatch(/args\.Key == "mixed" \{ +→ yes/);
    // The record does not tell which round of a loop has made a change.
    expect(step).toMatch(/kv\.slots\[slot\] = 7\n +this line ran 2 times .*\n +kv\.slots\[3\] 0 → 7/);
    expect(step).toMatch(/kv\.slots\[0\] = 7\n +kv\.slots\[0\] 0 → 7/);
    const line = source.findIndex((text) => text.includes('!= "lost"')) + 1;
    const { stdout: printed } = await explain('TestLateComplaint', '--print', `kv.go:${line} args.Key`);
    expect(printed).toMatch(/args\.Key = "lost".*only the first \d+ of the run’s .*This is the same run/s);
    expect((await explain('TestLateComplaint', '--var', 'data', '--to', '600s')).stdout).toContain('"2999"');
    const { stdout: early } = await explain('TestLateComplaint', '--print', `kv.go:${line} args.Key`, '--to', '1s');
    expect(early).toMatch(/args\.Key = "lost".*only the first 1,[12]\d\d of the run’s .*This is the same run/s);
  });
});

describe.skipIf(lacksMachine)('the trace of the processes of 2026', () => {
  let top: string;
  let built: Originals;
  beforeAll(async () => {
    top = realpathSync(handout2026({ 'kvsrv1/store.go': ['args.Version + 1}', 'args.Version + 1 + args.Version/3}'] }));
    built = await Originals.build({ top, folder: 'src/kvraft1', machine: 'native' });
  });

  test.each([
    ['without holds', 1, false],
    ['with pauses', 2, true],
    ['with yields', 3, true],
  ])('has the same digest %s, and the wrong answer of the service', async (_, seed, isHeld) => {
    const name = 'TestUnreliable4B';
    const holds = isHeld
      ? drawnHolds({ folder: built.folder, name, seed }, heldFiles(built.root, undefined))
      : undefined;
    const { record, full } = await traced(built, top, { name, seed, holds });
    const names = record.nodes.map((node) => node.name);
    expect(names).toEqual(['server 0', 'server 1', 'server 2', 'client 0', 'client 1', 'client 2']);
    const writes = full.code?.variables.of(['.kv', '.store']).filter(({ path }) => path.length > 2) ?? [];
    expect(new Set(writes.map(({ site }) => full.code?.statementAt(site)?.file))).toEqual(
      new Set([join('src', 'kvsrv1', 'store.go')]),
    );
    expect(full.question?.kind).toBe('wrong-value');
  });

  test('takes the readings of a replay that is only surveyed, in the steps in which a second trace has them', async () => {
    const request = { name: 'TestUnreliable4B', seed: 2 };
    const holds = drawnHolds({ folder: built.folder, ...request }, heldFiles(built.root, undefined));
    const { record, full } = await traced(built, top, { ...request, holds });
    const { statements = [], sources = {} } = full.code?.code ?? {};
    const prints = statements
      .filter(({ file }) => /(rsm|group|election)\.go$/.test(file))
      .map(({ file, line }) => ({ file, line, expressions: [] }));
    const { files } = new ProbePlan(prints, new Map(Object.entries(sources)));
    const probed = await Originals.build({ top, folder: 'src/kvraft1', machine: 'native', looks: true, probed: files });
    const replay = async (onlyReadings: boolean) => {
      const run = await runner.run(probed, { ...request, holds, records: 'steps', bounds: { onlyReadings } });
      return known(run.end.record, 'record');
    };
    // A constructor has no step before it has made its node, and its readings then get steps of their own.
    const readingsIn = ({ nodes, steps }: RunRecord) =>
      steps.flatMap(({ node, atMs, told, prints = [] }) =>
        told === 'boot' || told === 'output'
          ? []
          : prints.map(({ text }) => `${nodes[node]?.name} ${told} ${Math.round(atMs)} ${text}`),
      );
    const expected = readingsIn(await replay(false));
    expect(expected.length).toBeGreaterThan(1_000);
    expect(readingsIn(withReadings(record, (await replay(true)).original?.readings ?? []))).toEqual(expected);
  });
});
