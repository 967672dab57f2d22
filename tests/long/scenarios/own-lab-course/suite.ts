import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesBelow } from '../../../../src/base/files-below.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import type { Shard } from '../../../shard.ts';

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');
const copy = (from: string, to: string): void =>
  cpSync(from, to, { recursive: true, filter: (path) => !path.endsWith('_test.go') });

async function succeed(line: string, cwd: string): Promise<string> {
  const { exitCode, stdout, stderr } = await labs(line.split(' '), { cwd });
  expect(exitCode, `labs ${line}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

const LANGUAGES = [
  {
    language: 'typescript',
    option: '',
    solution: 'solution',
    raft: { from: packagePath('reference', 'labs'), names: ['raft.ts', 'raft'] },
    code: '.',
    own: { tickets: 'tickets.ts', evens: 'evens.ts' },
    check: [process.execPath, packagePath('node_modules', 'typescript', 'bin', 'tsc')],
  },
  {
    language: 'go',
    option: ' --go',
    solution: 'go/solution',
    raft: { from: packagePath('reference', 'go', 'src'), names: ['raft', 'labrpc', 'labgob'] },
    code: 'src',
    own: { tickets: 'tickets/tickets.go', evens: 'evens/evens.go' },
    check: ['go', 'vet', './...'],
  },
] as const;

/** The lab tickets runs on the student's Raft, and evens builds on tickets. Each solution has the code below it. */
function staffFolder(): string {
  const config = { version: 1, course: '2022', labs: ['tickets', 'evens'], submission: 'evens/solution' };
  const staff = folderWith({ 'grading.config.json': JSON.stringify(config) });
  copy(packagePath('tests', 'fixtures', 'course-labs'), staff);
  for (const { solution, raft } of LANGUAGES) {
    for (const name of raft.names) copy(join(raft.from, name), join(staff, 'tickets', solution, name));
    copy(join(staff, 'tickets', solution), join(staff, 'evens', solution));
  }
  return staff;
}

export function defineTests(shard: Shard): void {
  test.for(shard(LANGUAGES))('a course in $language goes from Raft through two labs of the lecturer', goThroughCourse);
}

async function goThroughCourse(each: (typeof LANGUAGES)[number]): Promise<void> {
  const { language, option, solution, own, check } = each;
  const staff = staffFolder();
  const checks = await succeed(`selfcheck --language ${language} --reference-seeds 1 --jobs 1`, staff);
  expect(checks).toMatch(/stubs +fail 4 of 4.*counts-retries +fails.*stubs +fail 1 of 1.*5 of 5 checks pass/s);

  const ann = join(folderWith({}), 'ann');
  const code = join(ann, each.code);
  await succeed(`init ${ann} --lab tickets --course 2022${option}`, staff);
  expect(filesBelow(ann).filter((path) => /hidden|solution|bugs|election\./.test(path))).toEqual([]);
  const packed = execFileSync('tar', ['-tzf', join(ann, '.labs', 'labs.tgz')], { encoding: 'utf8' });
  expect(packed).not.toMatch(/reference\/(labs|systems)\/|\/solution\//);
  expect(await succeed('list', ann)).toMatch(/2A.*counter\/fail-over/s);
  execFileSync(check[0], check.slice(1), { cwd: code });

  copy(join(staff, 'tickets', solution), code);
  expect(await succeed('test counter --jobs 1', ann)).not.toContain('the course’s tests');
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], { cwd: ann });
  git('init', '-q', '-b', 'main');
  git('add', '.');
  git('commit', '-qm', 'Solve tickets');

  // A week later, the student has the next handout, which also has a further test of the first lab.
  appendFileSync(
    join(staff, 'tickets', 'lab.ts'),
    "lab.test('counter/first', async (cluster) => assert.equal(await cluster.clerk().next(), 1));\n",
  );
  const handout = join(folderWith({}), 'week-2');
  await succeed(`init ${handout} --lab tickets evens --course 2022${option}`, staff);
  expect(await succeed(`init . --lab ${handout}/tickets ${handout}/evens`, ann)).toMatch(
    /^Renewed the tests and the instructions of tickets\.\nAdded the lab evens: .*\n\n.* test doubling\n$/,
  );
  expect(read(code, own.tickets)).toBe(read(staff, 'tickets', solution, own.tickets));
  expect(existsSync(join(ann, 'evens', '.solved'))).toBe(true);
  expect(await succeed('list', ann)).toMatch(/counter\/first.*doubling\/crashed-leader/s);
  expect((await labs(['test', 'doubling'], { cwd: ann })).stdout).toContain('Lab evens is not begun');

  const bob = join(folderWith({}), 'bob');
  copy(ann, bob);
  writeFileSync(join(code, own.evens), read(staff, 'evens', solution, own.evens));
  expect(await succeed('ci doubling --base main --jobs 1', ann)).toContain('doubling');

  const out = join(folderWith({}), 'week-2');
  const grades = await succeed(`grade ${ann} ${bob} --parts counter,doubling --out ${out} --jobs 1`, staff);
  expect(grades).toMatch(/ann +6 of 6.*bob +5 of 6/s);
  expect(read(out, 'grades.csv')).toMatch(/,"requests \(counter\/fail-over\)"\r?\n"ann".*,"[\d.]+"\r?\n/);
  expect(JSON.parse(read(out, 'grades.json')).submissions[0].measures).toMatchObject([{ name: 'requests' }]);
  expect(read(out, 'report', 'index.html')).toContain('<h3>requests (counter/fail-over)</h3>');
  expect(JSON.parse(await succeed('test counter/fail-over --reporter gradescope', ann)).leaderboard).toEqual([
    { name: 'score', value: expect.any(Number), order: 'desc' },
    { name: 'requests (counter/fail-over)', value: expect.any(Number), order: 'asc' },
  ]);
}
