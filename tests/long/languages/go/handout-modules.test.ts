import { cpSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { cacheHome } from '../../../../src/base/cache-home.ts';
import { filesBelow } from '../../../../src/base/files-below.ts';
import { folderWith, labs, startLabs } from '../../../cli/labs.ts';
import { gradesIn, scoresIn } from '../../../example-class.ts';
import { hasGo } from '../../../go/has-go.ts';
import { configWith, courseWithModules, kvFile, SOLUTION } from '../../../go/small-handout.ts';
import { useOwnCache } from '../../../own-cache.ts';
import { hasRedis, startRedis } from '../../../redis.ts';
import { makeCacheHome } from '../../../temporary-folder.ts';

useOwnCache();

const GRADE = ['grade', 'subs', '--out', 'run', '--jobs', '1'];
const OFFLINE = { GOPROXY: 'off' };
/** Students can read an autograder for Classroom 50, so it may have no hidden test. */
const ALL_PUBLIC = configWith({ hidden: undefined });

/** The module caches that have a host's modules. */
function cachesOf(host: string): string[] {
  const top = join(cacheHome(), 'go-modules');
  const caches = readdirSync(top, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? join(top, entry.name) : [],
  );
  return caches.filter((cache) => filesBelow(cache).some((path) => path.startsWith(host)));
}

describe.skipIf(!hasGo())('the modules of the staff’s go.mod', () => {
  test('serve every student, and an autograder without a network', async () => {
    const { files, env, solution, host } = courseWithModules();
    const cwd = folderWith({
      ...files,
      ...ALL_PUBLIC,
      'subs/ann/kv/kv.go': solution,
      'subs/bob/kv/kv.go': kvFile(['example.invalid/other'], 'func Get() string { return other.Right }'),
      'subs/bob/go.mod': 'module example.edu/course\n\nrequire example.invalid/other v1.0.0\n',
    });
    const { stderr } = await labs(GRADE, { cwd, env });
    expect(scoresIn(cwd, 'run'), stderr).toEqual({ ann: 2, bob: null });
    expect(gradesIn(cwd, 'run').submissions[1].problem).toContain(
      'only the modules that the handout’s go.mod requires',
    );

    const exported = await labs(['export', 'classroom50', '--out', 'grader'], { cwd, env });
    expect(exported.stdout, exported.stderr).toContain('kv  2 points in 2 tests');
    for (const cache of cachesOf(host)) rmSync(cache, { recursive: true });
    const command = ['ci', '--config', 'grader/grading.config.json', '--submission', 'subs/ann', '--find-code'];
    const { exitCode, stdout } = await labs(command, { cwd, env: OFFLINE });
    expect([exitCode, stdout]).toEqual([0, expect.stringContaining('2 of 2 points')]);
  });

  test('stop the grading if they do not match go.sum', async () => {
    const { files, env } = courseWithModules();
    const sums = files['handout/go.sum'].replace(/(same v1.0.0 h1:).{8}/, '$1AAAAAAAA');
    const cwd = folderWith({ ...files, 'handout/go.sum': sums, 'subs/ann/kv/kv.go': SOLUTION });
    const { exitCode, stderr } = await labs(GRADE, { cwd, env });
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining('checksum mismatch')]);
  });

  test('stop the grading if they cannot be downloaded', async () => {
    const cwd = folderWith({ ...courseWithModules().files, 'subs/ann/kv/kv.go': SOLUTION });
    const { exitCode, stderr } = await labs(GRADE, { cwd, env: OFFLINE });
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining('The download has failed')]);
  });

  test('are downloaded again if the cache is damaged', async () => {
    const { files, env, solution, host } = courseWithModules();
    const cwd = folderWith({ ...files, ...ALL_PUBLIC, 'subs/ann/kv/kv.go': solution });
    await labs(['export', 'classroom50', '--out', 'grader'], { cwd, env });
    const [cache] = cachesOf(host);
    const words = join(cache, host, 'assert@v1.0.0', 'words', 'words.go');
    rmSync(words);
    writeFileSync(words, 'package words\n\nconst Right = "wrong"\n');
    await labs(GRADE, { cwd, env });
    expect(scoresIn(cwd, 'run')).toEqual({ ann: 2 });
  });

  test('may be vendored in any size, and without the packages that only a student imports', async () => {
    const { files, env, solution, vendor } = courseWithModules();
    const cwd = folderWith({ ...files, 'subs/ann/kv/kv.go': solution, 'subs/bob/kv/kv.go': SOLUTION });
    cpSync(vendor(), join(cwd, 'handout', 'vendor'), { recursive: true });
    mkdirSync(join(cwd, 'handout', 'vendor', 'data'));
    writeFileSync(join(cwd, 'handout', 'vendor', 'data', 'tables.txt'), 'x'.repeat(21_000_000));
    const { stderr } = await labs(GRADE, { cwd, env });
    expect(scoresIn(cwd, 'run'), stderr).toEqual({ ann: 2, bob: 2 });
    expect((await labs(['verify', 'run', '--runs', '0'], { cwd })).exitCode).toBe(0);
  });

  test('also serve a student’s own go.mod, which makes labs download nothing else', async () => {
    const [{ files, env, solution }, other] = [courseWithModules(), courseWithModules()];
    const cwd = folderWith({
      ...files,
      ...configWith({ studentFiles: ['kv/kv.go', 'go.mod'] }),
      'subs/ann/kv/kv.go': solution,
      'subs/ann/go.mod': `${files['handout/go.mod']}// Mine.\n`,
      'subs/bob/kv/kv.go': other.solution,
      'subs/bob/go.mod': `${files['handout/go.mod']}require ${other.host}/assert v1.0.0\n`,
    });
    const { stderr } = await labs(GRADE, { cwd, env: { GOPROXY: `${env.GOPROXY},${other.env.GOPROXY}` } });
    expect(scoresIn(cwd, 'run'), stderr).toEqual({ ann: 2, bob: null });
    expect(cachesOf(other.host)).toEqual([]);
  });

  test.skipIf(!hasRedis())('reach a worker that has neither the handout nor a network', async () => {
    const { files, env, solution } = courseWithModules();
    const cwd = folderWith({ ...files, 'subs/ann/kv/kv.go': solution });
    const { redis, queue } = await startRedis(cwd);
    const elsewhere = folderWith({});
    const worker = startLabs(['worker', ...queue, '--jobs', '1'], {
      cwd: elsewhere,
      env: { ...OFFLINE, XDG_CACHE_HOME: makeCacheHome(elsewhere, process.env.XDG_CACHE_HOME) },
    });
    onTestFinished(() => {
      for (const child of [worker, redis]) child.kill('SIGKILL');
    });
    const { stderr } = await labs(['grade', 'subs', '--out', 'run', ...queue], { cwd, env });
    expect(scoresIn(cwd, 'run'), stderr).toEqual({ ann: 2 });
  });

  test('work in WebAssembly, too', async () => {
    const { files, env, solution } = courseWithModules();
    const cwd = folderWith({ ...files, 'subs/ann/kv/kv.go': solution });
    const { stderr } = await labs([...GRADE, '--machine', 'wasm'], { cwd, env });
    expect(scoresIn(cwd, 'run'), stderr).toEqual({ ann: 2 });
  });
});
