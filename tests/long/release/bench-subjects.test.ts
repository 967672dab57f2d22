import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { drawMutants } from '../../../bench/bugs/draw-mutants.mjs';
import { ownFiles } from '../../../bench/bugs/own-files.mjs';
import { readSubjects } from '../../../bench/bugs/read-subjects.mjs';
import { ResultsFile } from '../../../bench/bugs/results-file.mjs';
import { changeFiles } from '../../../bench/change-files.mjs';
import { testersOf } from '../../../bench/ports/testers.mjs';
import { withGroup } from '../../../bench/results/page.mjs';
import { readSample } from '../../../bench/results/sample.mjs';
import { packagePath } from '../../../src/base/package-path.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';

function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'subject-'));
  changeFiles(folder, files);
  return folder;
}

const WORKER = `package mr

func Worker() {
	write(file)
	DPrintf("%v (", describe(),
		a > b)
	if debug {
		log.Printf("written")
	}
	/*
		old()
	*/
	// CallExample()
}

func write(file *os.File) {
	fmt.Fprintf(file, "a")
	task.log.append(file)
}

func describe() {
	calls++
}

func CallExample() {
	call("Coordinator.Example")
}

func Example() {
	reply.Y = 1
}
`;

describe('mutants', () => {
  const folder = folderWith({ 'mr/worker.go': WORKER });
  const drawn = (seed: number) => drawMutants(folder, ['mr/worker.go'], seed);

  it('spare comments, logging, and functions that only these call', () => {
    expect([...new Set(drawn(1).map(({ before }) => before[0].trim()))].sort()).toEqual([
      'fmt.Fprintf(file, "a")',
      'task.log.append(file)',
      'write(file)',
    ]);
  });

  it('come in an order that depends on the seed alone', () => {
    expect(drawn(1)).toEqual(drawn(1));
    expect(drawn(1)).not.toEqual(drawn(2));
  });

  it('spare the tester and the other labs', () => {
    const files = ['go.mod', 'raft1/raft.go', 'raft1/server.go', 'raft1/raft_test.go', 'kvraft1/server.go'];
    files.push('kvraft1/test.go', 'kvraft1/rsm/rsm.go', 'kvraft1/rsm/server.go');
    const handout = folderWith(Object.fromEntries(files.map((file) => [`src/${file}`, ''])));
    expect(['raft', 'rsm', 'kvraft1'].map((lab) => ownFiles(handout, [lab]))).toEqual([
      ['src/raft1/raft.go'],
      ['src/kvraft1/rsm/rsm.go'],
      ['src/kvraft1/server.go'],
    ]);
  });
});

it('the number of a part is that of the solution’s year, not of the working directory’s config', () => {
  const sources = { 'go.mod': '', 'raft1/raft.go': '', 'kvsrv1/server.go': '' };
  const folder = folderWith({ ...sources, 'bench.json': '{ "parts": ["2"] }' });
  expect(readSubjects([folder])).toMatchObject([{ files: ['kvsrv1/server.go'], isRaft: false }]);
});

it.each([
  [{}, /has no solutions/],
  [{ 'a/src/raft/raft.go': '' }, /cannot read bench.json/],
  [{ 'bench.json': '{ "part": "2A" }' }, /Unrecognized key: "part"/],
  [{ 'bench.json': '{ "parts": ["2A"] }' }, /is no handout in Go/],
  [{ 'bench.json': '{ "parts": ["2A"] }', 'before/raft/raft.go': '' }, /'after' is no handout in Go/],
  [{ 'bench.json': '{ "parts": ["9Z"] }', 'raft/raft.go': '' }, /'9Z'/],
  [{ 'bench.json': '{ "parts": ["2A"], "files": ["a.go"] }', 'raft/raft.go': '' }, /'a.go' is none .*: raft\/raft.go/],
])('a folder with %j is refused', (files, message) => {
  expect(() => readSubjects([folderWith(files)])).toThrow(message);
});

it('a file of results is continued, but only for the same clone', () => {
  const path = join(folderWith({}), 'results.jsonl');
  new ResultsFile(path, 'new').add({ id: 'a', outcome: 'survived' });
  expect(new ResultsFile(path, 'new').find('a')).toMatchObject({ outcome: 'survived' });
  expect(() => new ResultsFile(path, 'old')).toThrow(/other results than those of old/);
});

it.skipIf(!hasGo())('the ports count code that labs refuses as not built, but not a wrong option', async () => {
  const { ours } = testersOf({ clone: packagePath(), cpuLimitS: Number.POSITIVE_INFINITY }, folderWith({}));
  const verdictOf = async (folder, seed) => (await ours.run(folder, [{ ids: ['lock'] }], seed).next()).value[1];
  const lockWith = (change) => changedReference({ 'kvsrv1/lock/lock.go': change }, 'since 2025');
  expect(await verdictOf(lockWith(['const pause', 'const other']), 1)).toEqual({ status: 'not built' });
  expect(await verdictOf(lockWith(['func MakeLock', 'func newLock']), 1)).toEqual({ status: 'not built' });
  await expect(verdictOf(changedReference({}, 'since 2025'), 'first')).rejects.toThrow(/is not a seed/);
});

describe('the page of results', () => {
  const settings = '{ "parts": ["2A"], "source": "a/b@1234abc" }';
  const choice = { 'sample.json': JSON.stringify({ rule: 'All.', seen: true }) };
  const pair = { ...choice, 'p/bench.json': settings, 'p/before/raft/raft.go': '', 'p/after/raft/raft.go': '' };
  const sample = { ...pair, 's/bench.json': settings, 's/raft/raft.go': '' };

  it('says how the code was chosen, and whether it was seen', () => {
    expect(readSample(folderWith(sample))).toMatchObject({
      subjects: [{ name: 's' }],
      description: expect.stringMatching(/All.*was seen/s),
    });
  });

  it.each([
    [/has only fix pairs/, pair],
    [/cannot read sample.json/, { ...sample, 'sample.json': '{}' }],
    [/'s' has no source/, { ...sample, 's/bench.json': '{ "parts": ["2A"] }' }],
    [/expected owner\/repository@commit/, { ...sample, 's/bench.json': settings.replace('1234abc', 'main') }],
  ])('refuses a sample: %s', (message, files) => {
    expect(() => readSample(folderWith(files))).toThrow(message);
  });

  it('changes only in the group that was measured', () => {
    const group = (name: string, text: string) => `<!-- measured: ${name} -->\n\n${text}\n\n<!-- end: ${name} -->\n`;
    const page = (text: string) => `# Results\n${group('bugs', text)}${group('speed', 'old')}`;
    expect(withGroup(page('old'), 'bugs', ['new'])).toBe(page('new'));
    expect(() => withGroup(page('old'), 'ports', [])).toThrow(/no place for the group 'ports'/);
  });
});
