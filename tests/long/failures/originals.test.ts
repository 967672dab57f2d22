import { cpSync, mkdtempSync, readFileSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { known } from '../../../src/base/assert.ts';
import { EDITION } from '../../../src/base/edition.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { explainRun } from '../../../src/failures/explain/explain-run.ts';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { Originals } from '../../../src/languages/go/build/go-test/originals.ts';
import { OriginalRunner } from '../../../src/languages/go/go-test/original-runner.ts';
import { labs } from '../../cli/in-process.ts';
import { hasGo } from '../../go/has-go.ts';

const top = join(realpathSync(mkdtempSync(join(tmpdir(), 'labs-'))), 'council');

const MACHINES = whyNoNativeMachine() ? (['wasm'] as const) : (['wasm', 'native'] as const);
const command = (...words: string[]) => labs([...words, '--course', 'handout'], { cwd: top });

beforeAll(() => cpSync(packagePath('tests', 'go', 'council'), top, { recursive: true }));

describe.skipIf(!hasGo()).each(MACHINES)('the explanation of a handout’s own test on the machine %s', (machine) => {
  const isWasm = machine === 'wasm';
  const tokenOf = (name: string) => `council/${name}@1v${EDITION}${isWasm ? '-wasm' : ''}`;
  const runner = new OriginalRunner({ limits: { memoryMb: 1_024, cpuS: 600 } });
  let originals: Originals;
  beforeAll(async () => {
    originals = await Originals.build({ top, folder: 'council', looks: true, machine });
  });
  afterAll(() => runner.close());

  async function explained(name: string, records: 'steps' | 'events' = 'steps') {
    const run = await runner.run(originals, { name, seed: 1, records });
    const record = known(run.end.record, 'record');
    const sources = { submission: { folder: top }, map: originals.stackMap(top) };
    const full = known(explainRun(record, run.failure, sources), 'explanation');
    const blamed = full.explanation.keyEvents.filter(({ role, isCause }) => role === 'mistake' || isCause);
    return {
      run,
      record,
      full,
      blamed: blamed.map((each) => `${each.rule}: ${sentenceOf(full.explanation.run, each)}`),
    };
  }

  test.each(['TestFlawless', 'TestShapes', 'TestRaceAlone'])(
    '%s passes with the same digest when it is watched',
    async (name) => {
      const { status, digest } = await runner.run(originals, { name, seed: 1 });
      expect(status).toBe('passed');
      const watched = await runner.run(originals, { name, seed: 1, records: 'steps', seeksRaces: true });
      expect(watched).toMatchObject({ status, digest });
    },
  );

  test('a correct Raft is understood, and is not accused when its test fails', async () => {
    const { run, record, full, blamed } = await explained('TestUnfair');
    expect([run.status, blamed, full.waits, full.suspects]).toEqual(['failed', [], [], []]);
    const appliesOf = (server: number) =>
      record.steps.flatMap(({ node, applies = [] }) => (node === server ? applies.map(({ index }) => index) : []));
    expect([0, 1, 2].map((server) => appliesOf(server).join())).toEqual(['1,2', '1,2,3', '1,2,3']);
    const elections = record.steps.filter(({ role }) => role?.isLeader);
    expect(elections.map(({ node }) => node)).toEqual([0, 2]);
    for (const { role, prints } of elections) expect(prints?.[0]?.text).toBe(`I chair era ${role?.term}`);
    expect(Object.keys(full.code?.code.sources ?? {})).toEqual([join('council', 'council.go')]);
  });

  test('a wrong vote is named, also without statements', async () => {
    expect((await explained('TestBacksAnybody', 'events')).blamed).toMatchInlineSnapshot(`
      [
        "raft.election-restriction: server 2 votes for server 1, whose log ends with index 1 of term 1, although it has index 2 of term 1",
      ]
    `);
  });

  test('a missing step is named', async () => {
    expect((await explained('TestIdle')).blamed).toEqual([
      'raft.followers-catch-up/apply: server 1 learns that index 1 is committed, and leaves passed at 0',
    ]);
  });

  test('the rules are silent if an applied value cannot be read', async () => {
    const { run, record, blamed } = await explained('TestObscure');
    expect([run.status, record.messages.length > 0, blamed]).toEqual(['failed', true, []]);
  });

  test('a handler that panics has not replied', async () => {
    const { run, full } = await explained('TestPanics');
    const { told, replies } = full.explanation.run.step(full.question?.event) ?? {};
    expect([run.status, told, replies]).toEqual(['crashed', 'rpc', undefined]);
  });

  test('a deadlock is not taken for a broken rule', async () => {
    const { run, full, blamed } = await explained('TestLocksTwice');
    expect([run.failure?.cause, full.hint.text, blamed]).toEqual(['deadlock', run.failure?.hint, []]);
  });

  test('a test that does not end shows where the student’s goroutines wait, and proves no place', async () => {
    const { stdout } = await command('explain', tokenOf('TestAwaits'));
    expect(stdout).toMatch(
      /\nat the end, the test’s call waits in time\.Sleep:\n +\S*council\.go:\d+.*\n(.*\n)*.*│ +time\.Sleep\(.*→ waits/,
    );
    expect(stdout).not.toMatch(/failure depends on|^\S+\.go:\d+:\d+: error/m);
  });

  if (isWasm)
    test('code that is no Raft has the message, its line, races, output and a replay line', async () => {
      const { stdout } = await command('explain', tokenOf('TestNoRaft'));
      const told = stdout.replace(/1,500\.\d/, '1,500.1');
      expect(
        told.replace(/v\d+-wasm --tester.*/s, '').replaceAll(/goroutine \d+/g, 'goroutine'),
      ).toMatchInlineSnapshot(`
        "error: too few

        The last output:
          1,500.1 ms  counted 1
        The code:
          council/council_test.go:57 (a guess)
          56 │ func TestRaceAlone(t *testing.T) {
          57 │   go func() { count++ }()
          58 │   time.Sleep(1500 * time.Millisecond)
          59 │   fmt.Print("counted ")
          60 │   fmt.Println(count)
          61 │ }

          details   the code also has a data race on count: one goroutine writes count without a lock, and another one reads it without a lock
          where     at council.TestNoRaft (council/council_test.go:65)
                    goroutine writes it without a lock
                    at council.TestRaceAlone.func1 (council/council_test.go:57)
                    started by council.TestRaceAlone (council/council_test.go:57)
                    goroutine reads it without a lock
                    at council.TestRaceAlone (council/council_test.go:60)
                    at council.TestNoRaft (council/council_test.go:64)
        replay: labs replay council/TestNoRaft@1"
      `);
    });

  test('the report has the wrong step, its line and the tester’s', async () => {
    const options = ['--machine', machine, '--seeds', '1', '--jobs', '1'];
    const { stdout: report } = await command('test', 'TestBacksAnybody', ...options);
    expect(report.includes('(not checked for data races')).toBe(!isWasm);
    expect(report).toMatch(/^error: decree 3 is missing$/m);
    expect(report).toMatch(
      /^server 2 votes for server 1, whose log ends with index 1 of term 1, although it has index 2 of term 1:\n +council.council.go:\d+, in Hear/m,
    );
    expect(report).toMatch(/106 │ +if plea.Era == m.era .* → yes\n.*flaw == "backs anybody" is true/);
    expect(report).toMatch(/^ +on server 2 at [\d,]+ ms, after Hear \{.*Length: 1, LastEra: 1\} from server 1$/m);
    expect(/^ +where .*?^ +fails .*?$/ms.exec(report)?.[0].split('\n')).toEqual([
      '  where     at council.sit (council/council_test.go:37)',
      '            at council.TestBacksAnybody (council/council_test.go:43)',
      expect.stringMatching(/^ +hint +vote only for a candidate whose log is at least as up-to-date/),
      '  fails     council/TestBacksAnybody; costs 1 point',
    ]);
  });

  test('the run has a page', async () => {
    const page = join(top, '..', 'run.html');
    await command('explain', tokenOf('TestBacksAnybody'), '--html', page);
    expect(readFileSync(page, 'utf8')).toContain('<h1>decree 3 is missing</h1>');
    expect(readFileSync(page, 'utf8')).toContain('fails at council.sit (council/council_test.go:37)');
  });
});

describe.skipIf(!hasGo() || whyNoNativeMachine())('a native run', () => {
  test('of code that is no Raft has the message, its line and the output, and nothing from another run', async () => {
    const { stdout } = await command('explain', 'council/TestNoRaft@1v9');
    expect(stdout).toMatch(/^error: too few\n.*counted 1\n.*at council\.TestNoRaft \(council\/council_test\.go:65\)/s);
    expect(stdout).not.toContain('data race');
  });

  test('fails for a race with --race, without a claim about locks, and its notes cause no race', async () => {
    const runner = new OriginalRunner({ limits: { memoryMb: 1_024, cpuS: 600 } });
    onTestFinished(() => runner.close());
    const racing = await Originals.build({ top, folder: 'council', machine: 'native', isRace: true });
    const run = (name: string) => runner.run(racing, { name, seed: 1, records: 'steps' });
    const { failure } = await run('TestRaceAlone');
    expect([failure?.property, failure?.actual, failure?.hint]).toMatchInlineSnapshot(`
        [
          "no data race",
          "one goroutine writes some memory, and another one reads it",
          "hold the same lock at both lines, also for a read. A copy of a slice still shares its elements, and a variable that a closure captures is shared",
        ]
      `);
    const flawless = await run('TestFlawless');
    expect([flawless.failure, flawless.end.record?.code !== undefined]).toEqual([null, true]);
    expect(flawless.end.record?.steps.some(({ role }) => role?.isLeader)).toBe(true);
  });
});
