import { expect, test } from 'vitest';
import { PARTS } from '../../src/labs/registry.ts';
import { labs } from '../cli/labs.ts';
import { SELFCHECK_COURSES } from '../selfcheck-courses.ts';

/**
 * Every run is the same for the same seed, so that one seed suffices. A bug that its own test catches is caught by its
 * part, so the other tests could not change the verdict.
 */
const SEEDS = ['--seeds', '1', '--part-seeds', '0', '--reference-seeds', '1', '--jobs', '1'];

// Each uses one core.
test.concurrent.each(PARTS.map(({ name }) => name))(
  '%s: every planted bug is caught for what it breaks, and every reference and variant passes',
  async (part) => {
    const { course, id } = SELFCHECK_COURSES.get(part)!;
    const { exitCode, stdout, stderr } = await labs(['selfcheck', id, '--course', course.id, ...SEEDS]);
    expect(exitCode, stdout + stderr).toBe(0);
    expect(stdout).toContain('reference labs: ');
  },
);
