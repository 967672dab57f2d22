import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { hasChromium, launchChromium } from '../../chromium.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, reportedRuns, startLabs } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { runAutograder } from '../../gradescope-container.ts';
import { writeFiles } from '../../hand-ins.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { hasRedis, startRedis } from '../../redis.ts';
import { inFolder, LAB_FOR_BOTH, PUBLIC_FILES, STAFF_FILES, tally, tallyInGo } from '../../tiny-lab.ts';
import { openUi } from '../../ui/start-ui.ts';

const FORGETFUL = tallyInGo('');
const STUBS = {
  ...FORGETFUL,
  'tally/tally.go': `package tally

import "course/lab"

type Server struct{}

func MakeServer(env lab.Env) *Server { return &Server{} }

func (s *Server) Add(amount int) int { panic("not implemented") }

func (s *Server) State() int { return 0 }
`,
};
const COURSE = {
  ...STAFF_FILES,
  'lab/lab.ts': LAB_FOR_BOTH,
  ...inFolder('lab/go/stubs', STUBS),
  ...inFolder('lab/go/solution', tallyInGo()),
  'lab/go/bugs.json': '[]',
};

describe.skipIf(!hasGo() || !HAS_SANDBOX)('a lecturer’s lab in Go', () => {
  test('a student gets a module, and finds her mistakes', async () => {
    const cwd = folderWith({});
    const written = await labs(['init', cwd, '--lab', 'lab', '--go'], { cwd: folderWith(COURSE) });
    expect(written.exitCode, written.stderr).toBe(0);
    const run = (line: string) => labs(line.split(' '), { cwd });
    const write = (code: string) => writeFiles(cwd, { 'tally/tally.go': code });
    expect((await run('test')).stdout).toMatch(/^Lab tally is not begun/m);

    const code = FORGETFUL['tally/tally.go'];
    write(code.replace('Add(', 'Plus('));
    expect((await run('test')).stderr).toContain('the lab needs the method Add of what MakeServer returns');
    write(code.replace('MakeServer(', 'NewServer('));
    expect((await run('test')).stderr).toContain('the lab needs a function MakeServer');

    write(code);
    expect(spawnSync('go', ['vet', './...'], { cwd, encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
    expect(reportedRuns(await run('test --host process --reporter json'))).toMatchObject([
      { status: 'passed' },
      { status: 'failed', failure: { rule: 'tally.durable' } },
    ]);
    expect((await run('explain crashes/restart')).stdout).toContain('tally.go');
    expect((await run('shrink crashes/restart --runs 5 --output small.json')).exitCode).toBe(1);
    expect(reportedRuns(await run('replay small.json --reporter json'))).toMatchObject([{ status: 'failed' }]);
    expect((await run('fuzz crashes --events 200 --jobs 1')).stdout).toContain('crashes/restart');
    expect((await run(`ci crashes --reports ${folderWith({})} --jobs 1`)).exitCode).toBe(1);

    write(tallyInGo('go func() { s.env.Persister.Save([]byte(strconv.Itoa(s.total))) }()')['tally/tally.go']);
    expect((await run('test adding --race')).stdout).toMatch(/tally\.go:25:.* data race/);

    writeFiles(cwd, {
      ...tallyInGo(),
      'mine.scenario.ts': `import { lab } from './lab/lab.ts';
        lab.test('adding/debt', async ({ nodes }) => void (await nodes.server[0].add(-1)));`,
    });
    expect(reportedRuns(await run('test adding --reporter json'))).toMatchObject([
      { status: 'passed' },
      { id: 'adding/debt', failure: { rule: 'tally.never-negative' } },
    ]);
  });

  test.skipIf(!hasChromium('the page of a lecturer’s lab in Go'))('labs ui follows her code', async (context) => {
    const cwd = folderWith({ ...PUBLIC_FILES, 'lab/lab.ts': LAB_FOR_BOTH, ...FORGETFUL });
    const browser = await launchChromium();
    context.onTestFinished(() => browser.close());
    const ui = await openUi(browser, startLabs(['ui', '--no-open', '--jobs', '1'], { cwd }));
    try {
      await ui.page.getByRole('button', { name: 'crashes/restart: failed' }).waitFor();
      await ui.page.getByText('the total survives a crash').waitFor();
      writeFiles(cwd, tallyInGo());
      await ui.page.getByRole('button', { name: 'crashes/restart: passed' }).waitFor();
    } finally {
      await ui.close();
    }
  });

  describe('a class with both languages', () => {
    const MARKS = { right: 9, forgetful: 2, nested: 9, idle: 0, typescript: 9 };
    const cwd = folderWith({
      ...COURSE,
      ...inFolder('class/right', tallyInGo()),
      ...inFolder('class/forgetful', FORGETFUL),
      ...inFolder('class/nested/upload/code', tallyInGo()),
      'class/nested/README.md': '',
      ...inFolder('class/idle', STUBS),
      'class/typescript/tally.ts': tally(),
    });

    async function marks(out: string, more: string[] = []) {
      const { exitCode, stderr } = await labs(['grade', 'class', ...more, '--out', out, '--jobs', '1'], { cwd });
      expect([0, 4], stderr).toContain(exitCode);
      const { submissions } = JSON.parse(readFileSync(join(cwd, out, 'grades.json'), 'utf8'));
      return Object.fromEntries(submissions.map(({ id, score }) => [id, score]));
    }

    test('is graded', async () => {
      expect(await marks('local')).toEqual(MARKS);
    });

    test.skipIf(!hasRedis())('gets the same marks through Redis', async ({ onTestFinished }) => {
      const { redis, queue } = await startRedis(cwd);
      const worker = startLabs(['worker', ...queue, '--jobs', '1'], { cwd: folderWith({}) });
      onTestFinished(() => {
        for (const child of [worker, redis]) child.kill('SIGKILL');
      });
      expect(await marks('queued', queue)).toEqual(MARKS);
    });

    test('gets the same marks from an autograder', async () => {
      await labs(['export', 'gradescope', '--out', 'autograder.zip'], { cwd });
      for (const student of ['forgetful', 'nested']) {
        const { results, log } = await runAutograder(join(cwd, 'autograder.zip'), join(cwd, 'class', student));
        const score = results.tests.reduce((sum, each) => sum + each.score, 0);
        expect(score, log).toBe(MARKS[student]);
      }
    });
  });
});
