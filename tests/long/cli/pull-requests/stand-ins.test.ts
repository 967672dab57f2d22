import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { labs } from '../../../cli/in-process.ts';
import { type Changes, changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { MACHINES } from '../../../go/machines.ts';
import { commit, judged, requiring } from '../../../pull-requests/repository.ts';

const TEST = 'mr/answer_test.go';

/** Only the course's tests build with an embedded file. */
const EMBEDS: Changes = {
  'mr/embedded.go': 'package mr\n\nimport _ "embed"\n\n//go:embed embedded.go\nvar source string\n',
};
const project = (changes = EMBEDS) =>
  commit(changedReference(changes), {
    ...requiring(['1']),
    'mr/answer.go': 'package mr\n\nconst Answer = 42\n',
    [TEST]:
      'package mr\n\nimport "testing"\n\nfunc TestAnswer(t *testing.T) {\n\tif Answer != 42 {\n\t\tt.Fatal("wrong answer")\n\t}\n}\n',
  });
const BUG: Changes = { 'mr/answer.go': ['42', '41'] };

describe.skipIf(!hasGo() || !MACHINES.includes('native'))('if the course’s tests decide Lab 1', () => {
  it('a regression stays red, although the change edits its test', async () => {
    const job = await judged(project(), { ...BUG, [TEST]: ['t.Fatal', 't.Log'] });
    expect(job, job.stdout).toMatchObject({ exitCode: 1, ages: { '1/TestAnswer': 'new' } });
    expect(job.report?.base?.tests).toMatchObject([{ isNewlyRequired: false }]);
    expect(job.weakened).toEqual([`${TEST}: this file of the tests is edited`]);
  });

  it('the change that stops our tests from building gets no verdict, although it also edits a test', async () => {
    const job = await judged(project({}), { ...EMBEDS, [TEST]: ['wrong', 'bad'] });
    expect(job.exitCode, job.stdout + job.stderr).toBe(4);
    expect(job.stdout).toContain('our tests no longer build');
  });

  it('a lab that is not begun gets one line, and not the failures of these tests', async () => {
    const stubs = ['coordinator', 'rpc', 'worker']
      .map((name) => `mr/${name}.go`)
      .map((path) => [path, readFileSync(packagePath('templates/go/src', path), 'utf8')]);
    const cwd = commit(project({ ...EMBEDS, ...Object.fromEntries(stubs), 'mr/mr_test.go': null }), BUG);
    const { exitCode, stdout } = await labs(['ci', '--jobs', '1'], { cwd });
    expect(exitCode, stdout).toBe(1);
    expect(stdout).toContain('Lab 1 (mapreduce) is not begun');
    expect(stdout).not.toContain('wrong answer');
  });

  it('correct code passes, although the change no longer requires the lab', async () => {
    const job = await judged(project(), requiring(['2A/initial-election']));
    expect(job.exitCode, job.stdout + job.stderr).toBe(0);
    expect(job.weakened).toEqual(['part 1: no longer required']);
  });
});
