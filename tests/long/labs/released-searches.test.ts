import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { parseToken } from '../../../src/execution/token.ts';
import { COURSES } from '../../../src/labs/courses/registry.ts';
import { oldData } from '../../old-data.ts';
import { runReference } from '../../scenario/services/run-scenario.ts';

/**
 * Searches of labs 0.3.0 on its reference with a planted bug. Correct code raises few suspicions, so only these runs show
 * it if a step rule changes where the nemesis aims. `steeredBy` has rules without which the run has another digest.
 */
const BUGS = JSON.parse(readFileSync(packagePath('tests', 'fixtures', 'buggy-searches.json'), 'utf8'));
const RUNS = BUGS.flatMap(({ runs, ...bug }) => runs.map((run) => ({ ...bug, ...run })));
const reference = join(oldData('ef122b86'), 'reference', 'labs');

test.each(RUNS)(
  '$token with the bug $id is the run that it was in 0.3.0',
  async ({ token, patches, status, digest }) => {
    const course = COURSES.find(({ fuzzTests }) => fuzzTests.some(({ name }) => token.startsWith(`${name}@`)));
    const { test: search, seed, variation } = parseToken(course, token);
    expect(await runReference(search, patches, variation, seed, reference)).toMatchObject({ status, digest });
  },
);
