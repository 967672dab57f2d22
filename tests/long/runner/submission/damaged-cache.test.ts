// `tests/long/release/cache-faults.test.ts` tries the other kinds of damage.
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { folderWith, labs } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';
import { HAS_SANDBOX } from '../../../hostile/grade-hostile.ts';
import { makeCacheHome } from '../../../temporary-folder.ts';

testOnlyPorts();

const TEST = '2A/initial-election';

for (const [language, reference] of Object.entries({ TypeScript: 'labs', Go: 'go' })) {
  test.runIf(HAS_SANDBOX && (language !== 'Go' || hasGo()))(
    `a class in ${language} has its grades after the builds in the cache have been emptied`,
    async () => {
      const [cwd, home] = [folderWith({}), makeCacheHome(folderWith({}), process.env.XDG_CACHE_HOME)];
      cpSync(packagePath('reference', reference), join(cwd, 'class', 'ann'), { recursive: true });
      const config = { version: 1, course: '2022', seeds: 1, parts: { '2A': { points: 2, tests: { [TEST]: 2 } } } };
      writeFileSync(join(cwd, 'grading.config.json'), JSON.stringify(config));
      const grade = async () => {
        await labs(['grade', 'class', '--parts', '2A', '--jobs', '1'], { cwd, env: { XDG_CACHE_HOME: home } });
        const grades = readFileSync(join(cwd, 'labs-grades', 'grades.csv'), 'utf8');
        rmSync(join(cwd, 'labs-grades'), { recursive: true });
        return grades;
      };
      const expected = await grade();
      const builds = readdirSync(join(home, 'labs')).filter((name) => /\.(js|wasm)$/.test(name));
      for (const name of builds) writeFileSync(join(home, 'labs', name), '');
      expect(builds).not.toEqual([]);
      expect(await grade()).toBe(expected);
      expect(expected).toMatch(/^"ann",.*"graded","2","2",/m);
    },
  );
}
