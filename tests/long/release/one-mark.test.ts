import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import type { ReportDocument } from '../../../src/report/document.ts';
import { outcomesOf } from '../../../src/report/test-outcome.ts';
import { folderWith, labs, reportedRuns, startLabs } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { exportNative, IS_ROOT, runAutograder } from '../../gradescope-container.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { hasRedis, startRedis } from '../../redis.ts';

const HANDOUT = {
  'go.mod': 'module example.edu/school\n\ngo 1.22\n',
  'main/sumd.go': 'package main\nimport ("fmt"; "example.edu/school/store")\nfunc main() { fmt.Print(store.Sum(3)) }\n',
  'store/store_test.go': `package store
import ("os"; "os/exec"; "testing")
func TestSum(t *testing.T) { if sum := Sum(100000); sum != 5000050000 { t.Fatal("the sum is", sum) } }
func TestProcess(t *testing.T) {
  if out, err := exec.Command("../main/sumd").Output(); string(out) != "6" { t.Fatal("it printed", string(out), err) }
}
func TestSave(t *testing.T) {
  defer os.Remove("saved")
  Save("saved", "text")
  if text, err := os.ReadFile("saved"); string(text) != "text" { t.Fatal("nothing was saved:", err) }
}
`,
};

/** It recurses deeper than WebAssembly can, and renames a file out of the temporary folder. */
const CORRECT = `package store
import "os"
var isReady = true
func Sum(n int) int { isReady = true; if n == 0 { return 0 }; return n + Sum(n-1) }
func Save(path, text string) {
  if !isReady { return }
  file, _ := os.CreateTemp("", "store")
  file.WriteString(text)
  file.Close()
  os.Rename(file.Name(), path)
}
`;
const SOLUTIONS = {
  correct: CORRECT,
  wrong: CORRECT.replace('return 0', 'return 1'),
  // It passes TestSave only after TestSum.
  ordered: CORRECT.replace('var isReady = true', 'var isReady = false'),
};

const ALL_PASS = { TestSum: 'passed', TestProcess: 'passed', TestSave: 'passed' };
const OF_GO_TEST = {
  correct: ALL_PASS,
  wrong: { ...ALL_PASS, TestSum: 'failed', TestProcess: 'failed' },
  ordered: ALL_PASS,
};
/** The simulation runs each test alone. Where plain Go then disagrees, the staff decide. */
const OF_GRADING = { ...OF_GO_TEST, ordered: { ...ALL_PASS, TestSave: 'undecided' } };

const copyOf = (student: string) => folderWith({ ...HANDOUT, 'store/store.go': SOLUTIONS[student] });

async function byStudent(verdictsOf: (student: string) => object | Promise<object>) {
  const verdicts = {};
  for (const student of Object.keys(SOLUTIONS)) verdicts[student] = await verdictsOf(student);
  return verdicts;
}

function verdictsIn(report: ReportDocument) {
  const outcomes = outcomesOf(report);
  expect(outcomes.map(({ shown }) => shown.machine)).toEqual(['native', 'native', 'native']);
  return Object.fromEntries(outcomes.map(({ title, verdict }) => [title, verdict]));
}

async function verdictsOfCommand(line: string, cwd: string) {
  const { stdout, stderr } = await labs([...line.split(' '), '--reporter', 'json'], { cwd });
  expect(stdout, stderr).not.toBe('');
  return verdictsIn(JSON.parse(stdout));
}

describe.skipIf(!hasGo() || !HAS_SANDBOX || whyNoNativeMachine())(
  'the same submissions get the verdicts of go test, or none',
  () => {
    let cwd: string;

    beforeAll(() => {
      cwd = folderWith({
        'grading.config.json': JSON.stringify({ version: 1, handout: 'handout', studentFiles: ['store/*.go'] }),
        'handout/store/store.go': 'package store\nfunc Sum(n int) int { return 0 }\nfunc Save(path, text string) {}\n',
        ...Object.fromEntries(Object.entries(HANDOUT).map(([path, text]) => [`handout/${path}`, text])),
        ...Object.fromEntries(Object.entries(SOLUTIONS).map(([id, text]) => [`class/${id}/store/store.go`, text])),
      });
    });

    async function grade(out: string, ...more: string[]) {
      const { exitCode, stderr } = await labs(['grade', 'class', '--out', out, ...more], { cwd });
      expect(exitCode, stderr).toBe(4);
      const { submissions } = JSON.parse(readFileSync(join(cwd, out, 'grades.json'), 'utf8'));
      return byStudent((student) => verdictsIn(submissions.find(({ id }) => id === student).report));
    }

    test('from go test itself', async () => {
      const verdicts = await byStudent((student) => {
        const line = 'go build -o main/sumd main/sumd.go && go test -v ./store';
        const { stdout } = spawnSync('sh', ['-c', line], { cwd: copyOf(student), encoding: 'utf8' });
        const results = [...stdout.matchAll(/^--- (PASS|FAIL): (\w+)/gm)];
        return Object.fromEntries(results.map(([, result, name]) => [name, result === 'PASS' ? 'passed' : 'failed']));
      });
      expect(verdicts).toEqual(OF_GO_TEST);
    });

    test('from labs test, which needs --real-clock for tests that rely on their order', async () => {
      const verdicts = await byStudent((student) =>
        verdictsOfCommand(`test --course handout${student === 'ordered' ? ' --real-clock' : ''}`, copyOf(student)),
      );
      expect(verdicts).toEqual(OF_GO_TEST);
    });

    test('from labs ci', async () => {
      expect(await byStudent((student) => verdictsOfCommand(`ci --submission class/${student}`, cwd))).toEqual(
        OF_GRADING,
      );
    });

    test('from labs grade, whose pages name the machine', async () => {
      expect(await grade('local')).toEqual(OF_GRADING);
      for (const page of ['index.html', 'submissions/wrong.html'])
        expect(readFileSync(join(cwd, 'local', 'report', page), 'utf8')).toContain('native machine');
    });

    test.skipIf(!hasRedis())('from a worker', async ({ onTestFinished }) => {
      const { redis, queue } = await startRedis(cwd);
      const worker = startLabs(['worker', ...queue], { cwd: folderWith({}) });
      onTestFinished(() => {
        for (const child of [worker, redis]) child.kill('SIGKILL');
      });
      expect(await grade('queued', ...queue)).toEqual(OF_GRADING);
    });

    test.skipIf(!IS_ROOT)('from the native autograder for Gradescope, without bubblewrap', async () => {
      const zip = await exportNative(cwd);
      const verdicts = await byStudent(async (student) => {
        const { results, log } = await runAutograder(zip, join(cwd, 'class', student));
        expect(results.output, log).toContain('native machine');
        expect(log).toContain('unprivileged user');
        if (student === 'wrong') {
          const { output, extra_data } = results.tests.find(({ name }) => name.includes('TestProcess'));
          const [line] = /(?<=labs )replay .*/.exec(output);
          const atHome = await labs([...line.split(' '), '--reporter', 'json'], { cwd: copyOf(student) });
          expect(reportedRuns(atHome)).toMatchObject([{ status: 'failed', digest: extra_data.digest }]);
        }
        expect(results.extra_data.is_complete, log).toBe(student !== 'ordered');
        return Object.fromEntries(
          results.tests.flatMap(({ name, extra_data }) =>
            extra_data ? [[/Test\w+/.exec(name)[0], extra_data.verdict]] : [],
          ),
        );
      });
      expect(verdicts).toEqual(OF_GRADING);
    });
  },
);
