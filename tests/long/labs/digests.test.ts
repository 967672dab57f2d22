import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testsOf } from '../../../src/labs/courses/course.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { expandParts, findTest } from '../../../src/runner/config/names.ts';
import { folderWith, labs, reportedRuns } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { digestsFileOf, REFERENCES } from '../../references.ts';

/** Only the first tests of each part run here, and fewer in Go, which is slower. `tests/long/round/selfcheck/correct-designs` plays them all. */
const TESTS_PER_PART = { labs: 4, go: 1 };

for (const reference of REFERENCES.filter(({ name }) => name !== 'second-raft')) {
  const { name, year, names, write } = reference;

  test.skipIf(name === 'go' && !hasGo())(
    `the reference ${name} passes with its stored digests in ${year}: ${names}`,
    async () => {
      const course = findCourse(year);
      const ids = expandParts(course, [names])
        .flatMap((part) => testsOf(course, part).slice(0, TESTS_PER_PART[name]))
        .map(({ id }) => id);
      const cwd = folderWith({ 'grading.config.json': JSON.stringify({ version: 1, course: year, seeds: 1 }) });
      write(cwd);
      const args = ['test', ...ids, '--seeds', '1', '--no-race', '--jobs', '1', '--reporter', 'json'];
      const runs = reportedRuns(await labs(args, { cwd, env: { LABS_NO_ORIGINALS: '1' } }));
      expect(runs.map(({ id, status }) => [id, status])).toEqual(ids.map((id) => [id, 'passed']));

      const path = digestsFileOf(reference);
      if (path === undefined) return;
      const stored = readFileSync(path, 'utf8').split('\n');
      const lines = runs.map(({ id, digest }) => `${findTest(course, id).name} ${digest}`);
      expect(lines.filter((line) => !stored.includes(line))).toEqual([]);
    },
  );
}
