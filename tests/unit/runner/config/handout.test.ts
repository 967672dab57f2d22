import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { EDITION } from '../../../../src/base/edition.ts';
import { matchesGlobs } from '../../../../src/base/globs.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { COURSES } from '../../../../src/labs/courses/registry.ts';
import { describeLeftOut } from '../../../../src/languages/go/handout/list-tests.ts';
import { type ConfigRequest, usualParts } from '../../../../src/runner/config/load-config.ts';
import { expandParts } from '../../../../src/runner/config/names.ts';
import { parseToken, tokenOf } from '../../../../src/runner/execution/token.ts';
import { folderWith } from '../../../cli/labs.ts';
import { loadHandoutConfig } from '../../../handout-config.ts';

const tests = (...names: string[]) =>
  `package p\n\nimport "testing"\n\n${names.map((name) => `func ${name}(t *testing.T) {}\n`).join('')}`;

const FILES = {
  'raft/raft_test.go': tests('TestVote2A', 'TestLog2B'),
  'raft/secret_test.go': tests('TestSecret2B'),
  'kv/kv_test.go': tests('TestBasic'),
  'paxos/paxos_test.go': tests('TestBasic'),
  'labrpc/test_test.go': tests('TestTypes'),
};

function load(config: object, files: Record<string, string> = FILES, request: ConfigRequest = {}) {
  const text = JSON.stringify({ version: 1, handout: '.', ...config });
  return loadHandoutConfig(folderWith({ ...files, 'grading.config.json': text }), request);
}

const pointsOf = (...given: Parameters<typeof load>) =>
  Object.assign({}, ...Object.values(load(...given).parts).map((part) => part.tests));

test('inside the handout, the code to test is the handout’s own', () => {
  const config = JSON.stringify({ version: 1, handout: 'lab' });
  const top = folderWith({ 'lab/kv/kv_test.go': tests('TestBasic'), 'grading.config.json': config });
  expect(loadHandoutConfig(join(top, 'lab', 'kv')).submissionFolder).toBe(join(top, 'lab'));
  expect(loadHandoutConfig(top).submissionFolder).toBe(top);
});

test('the examples in the config of labs itself change no points, and reach no other folder', () => {
  for (const request of [...COURSES.map(({ id }) => ({ course: id })), { handout: folderWith(FILES) }]) {
    const [ours, usual] = [loadHandoutConfig(packagePath(), request), loadHandoutConfig(folderWith({}), request)];
    expect([ours.parts, ours.warnings]).toEqual([usual.parts, []]);
    expect(usual.ci.parts).toBeUndefined();
  }
});

describe('the tests of a handout', () => {
  test('have one point each, in the part of their name or their package', () => {
    expect(pointsOf({})).toEqual({
      '2A/TestVote2A': 1,
      '2B/TestLog2B': 1,
      '2B/TestSecret2B': 1,
      'kv/TestBasic': 1,
      'paxos/TestBasic': 1,
    });
  });

  test('are the test functions that Go compiles', () => {
    const files = {
      'p/a_test.go': `${tests('Test', 'Test_a', 'Testify')}/*\n${tests('TestOld')}*/\nvar s = \`\n${tests('TestText')}\`
func TestMain(m *testing.M) {}\nfunc (s *Suite) TestMethod(t *testing.T) {}\nfunc TestWrapped(\n\t_ *tt.T,\n) {}`,
      'p/b_plan9_test.go': tests('TestSystem'),
      'p/c_test.go': `//go:build slow && gc\n\n${tests('TestSlow')}`,
      'p/d_test.go': `//go:build slow || !(race && gc)\n\n${tests('TestNoRace')}`,
      'p/e_test.go': `// +build ignore\n\n${tests('TestIgnored')}`,
      'p/testdata/f_test.go': tests('TestData'),
    };
    expect(Object.keys(pointsOf({}, files))).toEqual(['p/Test', 'p/Test_a', 'p/TestWrapped', 'p/TestNoRace']);
    expect(pointsOf({ race: true }, files)).not.toHaveProperty('p/TestNoRace');
  });

  test('are grouped by the config, where a name wins over a pattern, and a token finds its test in any part', () => {
    const parts = {
      lab1: { points: 7, tests: { 'raft/*': 2, TestLog2B: 5 }, optional: ['secret_test.go'] },
      lab2: { points: 3, tests: { 'kv/TestBasic': 3, 'paxos/TestBasic': 0 } },
    };
    expect(pointsOf({ parts })).toEqual({
      'lab1/TestVote2A': 2,
      'lab1/TestLog2B': 5,
      'lab1/TestSecret2B': 2,
      'lab2/kv.TestBasic': 3,
      'lab2/paxos.TestBasic': 0,
    });
    expect(expandParts(load({ parts }).course, ['lab2'])).toEqual(['lab2']);
    const { course } = load({});
    expect(parseToken(course, 'lab1/TestLog2B@3').test.id).toBe('2B/TestLog2B');
    expect(parseToken(course, 'lab2/paxos.TestBasic@3').test.id).toBe('paxos/TestBasic');
  });

  test('may be hidden, and only a student’s copy may lack them', () => {
    const config = { hidden: ['secret_test.go'], parts: { '2B': { points: 4, tests: { TestSecret2B: 3 } } } };
    expect(load(config).handout?.originals.filter(({ isHidden }) => isHidden)).toMatchObject([
      { name: 'TestSecret2B' },
    ]);
    const { 'raft/secret_test.go': _, ...open } = FILES;
    expect(() => load(config, open)).toThrow("the handout has no test 'secret_test.go'");
    expect(load(config, open, { mayLackHidden: true }).parts['2B']?.points).toBe(1);
  });

  test('have a digest of their file and their tester, in which the solution and other tests have no part', () => {
    const digest = (files: Record<string, string>) => load({}, { ...FILES, ...files }).handout?.originals[0]?.digest;
    expect(digest({ 'raft/raft.go': 'package p', 'raft/secret_test.go': tests('TestOther2B') })).toBe(digest({}));
    expect(digest({ 'raft/config.go': tests() })).not.toBe(digest({}));
    expect(digest({ 'raft/raft_test.go': tests('TestVote2A') })).not.toBe(digest({}));
  });
});

describe('the machine of a handout’s test', () => {
  test.each(['native', 'wasm'])('is that of its token, or %s as in the config if the token is bare', (machine) => {
    const { course } = load({ machine });
    const [native, wasm] = [`v${EDITION}`, `v${EDITION}-wasm`];
    const runs = ['', native, wasm, 'v8', 'v8-wasm'].map((end) => parseToken(course, `kv/TestBasic@3${end}`));
    expect(runs.map((run) => run.test.entry.machine)).toEqual([machine, 'native', 'wasm', 'native', 'wasm']);
    const ends = [machine === 'wasm' ? wasm : native, native, wasm, native, wasm];
    expect(runs.map(tokenOf)).toEqual(ends.map((end) => `kv/TestBasic@3${end}`));
  });

  test('has the real clock where the config asks for it, but never in WebAssembly', () => {
    const real = (config: object) =>
      load(config).handout?.originals.flatMap((each) => (each.hasRealClock ? each.id : []));
    expect(real({ machine: 'native', realClock: ['secret_test.go', 'kv/*'] })).toEqual([
      '2B/TestSecret2B',
      'kv/TestBasic',
    ]);
    expect(real({ machine: 'native', realClock: true })).toHaveLength(5);
    expect(real({ machine: 'wasm', realClock: true })).toEqual([]);
    expect(load({ machine: 'wasm', realClock: true }).warnings.join()).toContain(
      'no effect on the WebAssembly machine',
    );
  });
});

test('the tests of MapReduce are a part that runs only when it is named, and whatever is left out is told', () => {
  const config = load(
    {},
    { ...FILES, 'mr/mr_test.go': tests('TestWc'), 'mrapps/wc.go': '', 'kv/a_plan9_test.go': tests('TestOdd') },
  );
  expect(usualParts(config)).toEqual(['2A', '2B', 'kv', 'paxos']);
  expect(expandParts(config.course, ['all'])).toEqual(usualParts(config));
  expect(expandParts(config.course, ['mr'])).toEqual(['1']);
  expect(config.parts['1']?.tests).toEqual({ '1/TestWc': 1 });
  expect(describeLeftOut(config.leftOut)).toMatchInlineSnapshot(`
    [
      "these tests are left out: TestOdd (kv/a_plan9_test.go); their build constraints exclude them on Linux",
      "these tests are left out: labrpc/*; they test MIT’s own code, and run only if the config gives them points",
      "these tests are left out: mr/*; they build Go plugins, and run only if you name the part mr",
    ]
  `);
});

test('in another course, a package counts even if it has the name of one of MIT’s libraries', () => {
  expect(pointsOf({}, { 'labrpc/call_test.go': tests('TestCall') })).toEqual({ 'labrpc/TestCall': 1 });
});

test.each([
  [{ realClock: ['TestVot2A'] }, "did you mean 'TestVote2A'?"],
  [{ parts: { a: { points: 1, tests: { TestVot2A: 1 } } } }, "did you mean 'TestVote2A'?"],
  [{ parts: { a: { points: 1, tests: { TestBasic: 1 } } } }, 'choose one of kv/TestBasic, paxos/TestBasic'],
  [{ parts: { '2B': { points: 2, tests: { TestLog2B: 2 } } } }, 'that it does not list: TestSecret2B'],
  [{ parts: { a: { points: 2, tests: { '*2B': 1, 'TestLog*': 1 } } } }, 'TestLog2B is listed twice'],
  [{ parts: { 'a b': { points: 1, tests: { TestLog2B: 1 } } } }, "but got 'a b'"],
  [{ handout: 'nowhere' }, 'nowhere is not a folder'],
  [{ handout: 'kv/kv_test.go' }, 'is not a folder'],
])('the config %j is refused', (config, message) => {
  expect(() => load(config)).toThrow(message);
});

test('students’ files have defaults in MIT’s layout, and never include the tester', () => {
  const ofStaff = ['labrpc/labrpc.go', 'raft1/server.go', 'raftapi/raftapi.go', 'main/raft1d.go'];
  const own = ['raft1/raft.go', 'kvraft1/server.go'];
  const files = {
    ...Object.fromEntries([...ofStaff, ...own].map((path) => [`src/${path}`, 'package p'])),
    'src/raft1/checks.go': tests(),
    'src/raft1/raft_test.go': tests('TestVote3A'),
  };
  const added = ['raft1/log.go', 'debug/debug.go'];
  const handedIn = [...ofStaff, ...own, ...added, 'labrpc/more.go', 'raft1/checks.go', 'raft1/my_test.go', 'go.mod'];
  const taken = (config: object) => {
    const globs = load(config, files).handout?.studentFiles ?? [];
    return handedIn.filter((path) => matchesGlobs(globs, `src/${path}`));
  };
  expect(taken({})).toEqual([...own, ...added]);
  expect(taken({ studentFiles: ['src/raft1', '!**/{server,log}.go'] })).toEqual(['raft1/raft.go']);
  expect(load({}).handout?.studentFiles).toBeUndefined();
});
