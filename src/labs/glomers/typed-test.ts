import { LabsError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import { defineWorkloadTest, entryFor } from './define-test.ts';
import { FLAGS, type Flags } from './flags.ts';
import { namesOf, parseChoice } from './settings.ts';
import { WORKLOADS } from './workloads/registry.ts';

const PART = 'maelstrom/';

/**
 * The test that somebody has typed as flags of Maelstrom. Its name holds the flags, so that workers, replay tokens and
 * shrunk runs need nothing else: `maelstrom/workload=echo,node-count=1`.
 *
 * @throws LabsError for a wrong flag.
 */
export function typedTest(typed: Flags): LabTest {
  const workload = parseChoice('workload', String(typed.workload ?? FLAGS.workload.usual), namesOf(WORKLOADS));
  const flags = { ...typed, workload };
  const given = namesOf(FLAGS).filter((flag) => flags[flag] !== undefined);
  const name = PART + given.map((flag) => `${flag}=${String(flags[flag]).replaceAll(',', '+')}`).join(',');
  return defineWorkloadTest(entryFor(workload), { name, title: workload, flags });
}

/** The typed test of this name; undefined for a name of another form. */
export function typedTestCalled(name: string): LabTest | undefined {
  if (!name.startsWith(`${PART}workload=`)) return undefined;
  const pairs = name.slice(PART.length).split(',');
  const flags = pairs.map((pair) => {
    const [flag = '', value = ''] = pair.split('=');
    if (Object.hasOwn(FLAGS, flag)) return [flag, value.replaceAll('+', ',')];
    throw new LabsError('unknown-test', `Maelstrom has no flag '${flag}'`, { hint: suggest(flag, namesOf(FLAGS)) });
  });
  return typedTest(Object.fromEntries(flags));
}
