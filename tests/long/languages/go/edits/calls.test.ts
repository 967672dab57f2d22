import { readdirSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { MACHINES } from '../../../../go/machines.ts';
import { EditedModule, REACHED, TEST } from './edited-module.ts';

const GO_TEST = ['go', 'test', './kv'];
/** The package and the one line of `main` are compiled. The external tests cost the third `compile` and the second `vet`. */
const AFTER_EDIT = ['compile', 'compile', 'compile', 'go env', 'link', 'vet', 'vet'];

const ofGo = (calls: string[]) => calls.filter((call) => call.startsWith('go '));

describe.runIf(MACHINES.includes('native'))('after an edit', () => {
  const module = new EditedModule();
  let previous = '';
  beforeAll(async () => {
    await module.labs(...TEST);
    previous = (await module.labs(...GO_TEST)).stdout;
  });

  /** Runs the tests, which must see something new. Returns the calls. */
  async function callsOfNewRun(): Promise<string[]> {
    const { stdout, calls } = await module.labs(...GO_TEST);
    expect(stdout).toContain('--- FAIL: TestSeen');
    // The server's output comes after its error.
    expect(stdout.split('<nil>')[0]).not.toBe(previous.split('<nil>')[0]);
    previous = stdout;
    return calls;
  }

  test.each([
    ['labs test', TEST, '1001'],
    ['labs go test', GO_TEST, '1002'],
  ])('of the server, %s asks `go` only for its settings', async (_, command, number) => {
    module.renumber('server');
    const { calls, stdout } = await module.labs(...command);
    expect(stdout).toContain(` ${number}]`);
    expect(ofGo(calls)).toEqual(['go env']);
  });

  test('of the server, labs test links one program if the tests pass', async () => {
    const passing = new EditedModule();
    passing.change({ 'kv/kv_test.go': ['t.Fatal', 't.Log'] });
    await passing.labs(...TEST);
    passing.renumber('server');
    expect(await passing.labs(...TEST)).toMatchObject({ exitCode: 0, calls: AFTER_EDIT });
  });

  test.each([
    ['var limit, isOn, name = -1, true, "a"', 1],
    ['var last = tester.Seen[len(tester.Seen):]', 2],
  ])('that adds `%s`, the number of links is %i', async (declaration, links) => {
    module.change({ 'kv/server.go': ['size)\n}\n', `size)\n}\n${declaration}\n`] });
    module.renumber('server');
    const { calls } = await module.labs(...GO_TEST);
    expect(calls.filter((call) => call === 'link')).toHaveLength(links);
  });

  test.each(REACHED)('of code that the tests reach, they are linked again: %s', async (name) => {
    module.renumber(name);
    expect(ofGo(await callsOfNewRun())).toEqual(['go env']);
  });

  test('that only moves such code, its stacks have the new lines', async () => {
    module.change({ 'kv/client.go': ['//lines', '//lines\n'] });
    expect(ofGo(await callsOfNewRun())).toEqual(['go env']);
  });

  test.each([
    ['a type error', 'func unused() int { return "" }', /server\.go:\d+:\d+: cannot use ""/],
    ['an error that only the compiler finds', 'func unused()', /server\.go:\d+:\d+: missing function body/],
    ['a name that the tests have, too', 'func TestSeen() {}', /TestSeen redeclared/],
  ])('with %s in code that nothing reaches, the build fails', async (_, code, message) => {
    module.change({ 'kv/server.go': ['size)\n}\n', `size)\n}\n${code}\n`] });
    const { stdout, stderr, calls } = await module.labs(...GO_TEST, '-run', 'None');
    module.change({ 'kv/server.go': [`${code}\n`, ''] });
    expect(stdout).toContain('[build failed]');
    expect(stderr).toMatch(message);
    expect(calls).not.toContain('link');
  });

  test('with a syntax error, one build by `go` tells it, and the repair needs none', async () => {
    module.change({ 'kv/server.go': ['size)', 'size;)'] });
    expect((await module.labs(...GO_TEST)).calls).toEqual(['go env', 'go test']);
    module.change({ 'kv/server.go': ['size;)', 'size)'] });
    module.renumber('server');
    expect((await module.labs(...GO_TEST)).calls).toEqual(AFTER_EDIT);
  });

  test('with damaged answers in the cache, the `go` command builds', async () => {
    const answers = readdirSync(module.cache).filter((name) => /^go-(list|mod|plan|archive|facts|tester)-/.test(name));
    for (const name of answers) truncateSync(join(module.cache, name), 100);
    module.renumber('tester');
    expect(await callsOfNewRun()).toContain('go test');
  });
});
