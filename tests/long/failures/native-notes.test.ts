import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findSandbox } from '../../../src/base/sandbox/find-sandbox.ts';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { Originals } from '../../../src/languages/go/build/go-test/originals.ts';
import { OriginalRunner } from '../../../src/languages/go/go-test/original-runner.ts';
import { languageOf } from '../../../src/languages/readers.ts';
import { hasGo } from '../../go/has-go.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';

const limits = { memoryMb: 512, cpuS: 120 };
const council = { top: packagePath('tests', 'go', 'council'), folder: 'council', machine: 'native' } as const;

describe.skipIf(!hasGo() || !HAS_SANDBOX || whyNoNativeMachine())('the notes of a native run', () => {
  const runner = new OriginalRunner({ limits });
  const sandboxed = new OriginalRunner({ limits, sandbox: findSandbox().sandbox });
  const flawless = { name: 'TestFlawless', seed: 1, records: 'events' } as const;
  afterAll(() => {
    runner.close();
    sandboxed.close();
  });

  async function lastVariables(machine: 'native' | 'wasm') {
    const built = await Originals.build({ top: packagePath('tests', 'go', 'native'), folder: 'variables', machine });
    const { end } = await runner.run(built, { name: 'TestVariables', seed: 1 });
    return end.servers.flatMap(({ fields }) => fields.map((field) => field.replace(/at 200\d\S*/, 'at 2000')));
  }

  test('give the same record in the sandbox and outside', async () => {
    const built = await Originals.build(council);
    const { record } = (await sandboxed.run(built, flawless)).end;
    expect(record?.messages.length).toBeGreaterThan(0);
    expect(record).toEqual((await runner.run(built, flawless)).end.record);
  });

  test('are absent on the real clock, whose record has the output', async () => {
    const request = { ...flawless, name: 'TestRaceAlone', hasRealClock: true };
    const { record } = (await runner.run(await Originals.build(council), request)).end;
    expect(JSON.stringify(record?.steps)).toContain('counted');
  });

  test('have the last variables of a server', async () => {
    expect(await lastVariables('native')).toMatchInlineSnapshot(`
      [
        "me: 0",
        "votedFor: -1",
        "id: 18446744073709551615",
        "share: 0.1",
        "word: "größe"",
        "text: "ababababababababababababababa…babababababababz" (length 201)",
        "log: [… 98 more, {term: -2, command: 98}, {term: -2, command: 99}]",
        "pair: [false, false]",
        "snapshot: 1000 bytes",
        "buffer: 3 bytes",
        "last: {"x": {term: 1, command: "put"}}",
        "none: nil",
        "applied: closed chan (1 queued)",
        "timeout: 1.5 ms",
        "never: zero time",
        "heard: at 2000 ms",
        "dead: true",
        "newest: {term: 0, command: nil}",
        "self: → rf",
        "ring: {next: → the outer variables.ring}",
        "problem: {s: "late"}",
      ]
    `);
  });

  test('have added prints, which do not change the run by reading the clock, making a map or panicking', async () => {
    const source = readFileSync(join(council.top, 'council', 'council.go'), 'utf8');
    const { statement, probe } = languageOf('council.go').probes;
    const expressions = ['time.Now().IsZero()', 'map[int]string{1: "a"}', 'm.book[99]'];
    const text = expressions.map((expression, number) => statement(probe(number, expression))).join('');
    const probed = [{ source, insertions: [{ at: source.indexOf('isInformed :='), text }] }];
    const plain = await runner.run(await Originals.build(council), flawless);
    const { digest, end } = await runner.run(await Originals.build({ ...council, probed }), flawless);
    expect(digest).toBe(plain.digest);
    expect(end.record?.steps.find(({ prints }) => prints)?.prints?.map((print) => print.text)).toMatchInlineSnapshot(`
      [
        "0=false",
        "1={1: "a"}",
        "2!"runtime error: index out of range [99] with length 1"",
      ]
    `);
  });

  test('word variables as WebAssembly does', async () => {
    expect(await lastVariables('native')).toEqual(await lastVariables('wasm'));
  });
});
