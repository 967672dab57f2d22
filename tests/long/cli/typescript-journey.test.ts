import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, startLabs } from '../../cli/labs.ts';
import { runAutograder } from '../../gradescope-container.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { installation } from '../../installation.ts';
import { hasRedis, startRedis } from '../../redis.ts';

const fixture = (name) => readFileSync(packagePath('tests', 'fixtures', 'first-attempt', `${name}.txt`), 'utf8');

/** What the screen shows of each mistake, and the edit that mends it. */
const MISTAKES = [
  // The last edit moves this line.
  [
    /^(1: )?raft.ts:(68|71):\d+: error: .*unhandled rejection[\s\S]*await sleep/m,
    '{ signal });',
    '{ signal }).catch(() => {});',
  ],
  [/!this.#votedFor/, '!this.#votedFor', 'this.#votedFor === null'],
  [
    /53 │ +const replies = await Promise.all(.*\n){0,2}.*→ waits since/,
    /const replies = await Promise.all\(others.map\(\(p\) => (.*)\)\);\n.*\n.*/,
    `let votes = 1;
    others.forEach(async (p) => {
      const r = await $1;
      if (r) this.#observe(r.term);
      if (r?.voteGranted && this.#term === term && this.#role === Role.Candidate && ++votes > this.env.peers.length / 2) void this.#lead();
    });`,
  ],
];

test.skipIf(!HAS_SANDBOX || !hasRedis())(
  'a first attempt in everyday Node is mended, and gets the same points everywhere',
  async () => {
    const home = folderWith({
      'class/ann/README.md': '',
      'grading.config.json': '{ "version": 1, "packages": "packages", "grade": { "seeds": [1], "heldOutSeeds": 0 } }',
    });
    const { install, succeed, type, env } = installation(home);
    install();
    const ann = join(home, 'class', 'ann');
    const edit = (name, ...change) =>
      writeFileSync(join(ann, name), readFileSync(join(ann, name), 'utf8').replace(...change));
    succeed('labs init .', ann);
    succeed('npm install zod@4 debug@4 && npm install --save-dev vitest@4 @types/debug', ann);
    mkdirSync(join(ann, 'lib'));
    writeFileSync(join(ann, 'raft.ts'), fixture('raft.ts'));
    writeFileSync(join(ann, 'lib', 'messages.ts'), fixture('messages.ts'));
    edit('tsconfig.json', '"paths": {', '$& "@/*": ["./lib/*"],');
    writeFileSync(
      join(ann, 'own.test.ts'),
      "import { ihash } from 'labs/mapreduce'; import { expect, test } from 'vitest'; test('ihash', () => expect(ihash('a')).toBe(1678518572));",
    );
    succeed('npm run typecheck && npx vitest run own.test.ts', ann);

    for (let left = MISTAKES; left.length > 0;) {
      const screen = type('labs test 2A', ann);
      const shown = left.find(([sign]) => sign.test(screen));
      expect(shown, screen).toBeDefined();
      edit('raft.ts', shown[1], shown[2]);
      left = left.filter((each) => each !== shown);
    }
    expect(succeed('labs test 2A', ann)).toContain('13 of 13 points');
    expect(succeed('labs ci --seeds 1', ann)).toContain('13 of 13 points');

    const scoreIn = (run) => JSON.parse(readFileSync(join(home, run, 'grades.json'), 'utf8')).submissions[0].score;
    succeed('npm install --ignore-scripts --prefix packages zod@4 debug@4');
    succeed('labs grade class --parts 2A --out run');
    expect(scoreIn('run')).toBe(13);

    const { redis, queue } = await startRedis(home);
    const worker = startLabs(['worker', ...queue], { cwd: folderWith({}) });
    onTestFinished(() => [worker, redis].map((each) => each.kill('SIGKILL')));
    await labs(['grade', 'class', '--parts', '2A', '--out', 'queued', ...queue], { cwd: home });
    expect(scoreIn('queued')).toBe(13);

    succeed('labs export gradescope 2A --out autograder.zip && rm -r packages class/ann/node_modules');
    const { results, log } = await runAutograder(join(home, 'autograder.zip'), ann, { env: { PATH: env.PATH } });
    expect(
      results.tests.reduce((sum, { score = 0 }) => sum + score, 0),
      log,
    ).toBe(13);
  },
);
