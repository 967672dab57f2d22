import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { processesWith } from '../../../bench/process-tree.mjs';
import { realPath } from '../../../src/base/paths.ts';
import { RandomStream } from '../../../src/base/random.ts';
import { writeWhole } from '../../../src/base/write-whole.ts';
import { openRound } from '../../../src/cli/screens/round/open-round.ts';
import { explainRound } from '../../../src/round/explain-round.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { runContext } from '../../../src/round/plan/plan.ts';
import { folderWith, labs, reportedRuns } from '../../cli/labs.ts';
import { handout2026 } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';
import { useOwnCache } from '../../own-cache.ts';
import { buggyReference } from '../../scenario/search/buggy.ts';
import { SEED } from '../languages/go/edits/drawn-edits.ts';

useOwnCache();

/** In each version of the code, a new leader crashes with the number of that version. */
const LANGUAGES = {
  TypeScript: {
    make: buggyReference,
    file: 'raft/roles.ts',
    place: "server.role = 'leader';",
    crash: (n) => `throw new Error('version ${n}');`,
  },
  Go: {
    make: handout2026,
    file: 'src/raft1/replication.go',
    place: 'rf.role = leader\n',
    crash: (n) => `if rf.me >= 0 { panic("version ${n}") }\n`,
  },
};
const NAME = 'TestInitialElection3A';
const COMMAND = ['test', NAME, '--course', '2026', '--seeds', '1', '--jobs', '1', '--reporter', 'json'];

const versionsIn = (text: string) => [...new Set(text.match(/version \d+/g))];

describe.each(Object.entries(LANGUAGES))('in %s', (language, { make, file, place, crash }) => {
  const canRun = process.platform === 'linux' && (language !== 'Go' || hasGo());

  function student() {
    const cwd = realPath(make());
    const path = join(cwd, file);
    const text = readFileSync(path, 'utf8');
    const save = (version: number) => writeWhole(path, text.replace(place, place + crash(version)));
    return { cwd, path, save };
  }

  test.runIf(canRun).each(['edited', 'deleted'])(
    'a round builds, runs and quotes a file that is %s after its start',
    async (how) => {
      const { cwd, path, save } = student();
      save(1);
      const plan = makePlan('test', [NAME], { cwd, course: '2026', seeds: '1', reporter: 'json' });
      const round = openRound(plan, { isolation: undefined });
      if (how === 'edited') save(2);
      else rmSync(path);
      const { results } = await explainRound(round, await round.run({ onSchedule() {} }), runContext(plan));
      for (const { run } of results) {
        expect(versionsIn(run.failure.message + run.failure.actual)).toEqual(['version 1']);
        expect(run.failure.rootCause.lines[0]).toMatchObject({
          file: path,
          text: expect.stringContaining('version 1'),
        });
      }
      expect(results).toHaveLength(language === 'Go' ? 2 : 1);
      expect(round.builds.changeNote()).toEqual([expect.stringContaining(`${file} has changed`)]);
    },
  );

  // Go's builds are slow, and the case with the background process covers the other.
  test.runIf(canRun).each(language === 'Go' ? ['with'] : ['with', 'without'])(
    `saves during a command %s the background process leave nothing stale (seed ${SEED})`,
    async (background) => {
      const random = new RandomStream(SEED, `saves ${language} ${background}`);
      const { cwd, path, save } = student();
      const home = folderWith({});
      onTestFinished(() => {
        for (const pid of processesWith(join(home, `labs-${process.getuid()}`))) process.kill(pid, 'SIGKILL');
      });
      const env = {
        TMPDIR: home,
        CI: undefined,
        LABS_NO_CACHE: undefined,
        ...(background === 'with' && { LABS_NO_BACKGROUND: undefined }),
      };
      const run = (...words: string[]) => labs([...COMMAND, ...words], { cwd, env });
      const outcome = async (...words: string[]) =>
        reportedRuns(await run(...words)).map(({ durationMs: _, ...rest }) => rest);
      const changes = {
        edit: (n) => [() => save(n + 1)],
        'edit and undo': (n) => [() => save(n + 1), () => save(n)],
        'delete and restore': (n) => [() => rmSync(path), () => save(n)],
      };
      save(0);
      let startMs = performance.now();
      await run();
      let durationMs = performance.now() - startMs;
      for (const [at, [name, stepsOf]] of random.shuffle(Object.entries(changes)).entries()) {
        const version = 10 * (at + 1);
        save(version);
        const command = run();
        for (const step of stepsOf(version)) {
          await Promise.race([command, sleep(random.pick([0.1, 0.2, 0.3, 0.4]) * durationMs)]);
          step();
        }
        expect(versionsIn((await command).stdout).length, name).toBeLessThan(2);
        const next = await outcome();
        expect(versionsIn(JSON.stringify(next)), name).toEqual(versionsIn(readFileSync(path, 'utf8')));
        startMs = performance.now();
        expect(next, name).toEqual(await outcome('--no-cache'));
        durationMs = performance.now() - startMs;
      }
    },
  );
});
