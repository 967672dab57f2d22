import { expect, test } from 'vitest';
import { isAmong, isMinorIn, type Rule } from '../../src/base/contract.ts';
import type { Variation } from '../../src/harness/variation.ts';
import { COURSE_IDS, findCourse } from '../../src/labs/courses/registry.ts';
import { CONTRACTS, definedTest } from '../../src/labs/registry.ts';
import { logIsTrimmed } from '../../src/testkit/contract/replicated.ts';
import { beyondCourse, goingOn } from '../../src/testkit/lab-test/checks.ts';
import { PropertyViolated } from '../../src/testkit/lab-test/failure.ts';
import type { LabTest } from '../../src/testkit/lab-test/lab-test.ts';
import { electionSafety, messageEconomy } from '../../src/testkit/raft/contract.ts';
import { runReference } from '../scenario/services/run-scenario.ts';

type Check = 'ours' | 'the test’s' | 'final' | 'ending';
const STRICTER = definedTest('raft/election/two-candidates');
const PORT = definedTest('raft/election/re-election');

/** The outcome of a test that does nothing but find these rules broken. */
async function outcomeOf(labTest: LabTest, broken: [Check, Rule][], variation: Variation): Promise<string> {
  const prepare: LabTest['prepare'] = (world) => {
    const play = async (checks: Check[]) => {
      for (const [check, rule] of broken.filter(([each]) => checks.includes(each))) {
        const fail = () => {
          throw new PropertyViolated(rule, { kind: 'assertion', message: '', expected: '', actual: '' });
        };
        if (check === 'ours') beyondCourse(world, 'further check', fail);
        else if (check === 'ending') fail();
        else goingOn(world, fail);
      }
    };
    return {
      run: () => play(['ours', 'the test’s', 'ending']),
      end: () => play(['final']),
      stats: () => ({ peers: 0, commits: 0, faults: [] }),
    };
  };
  const { failure, findings = [] } = await runReference({ ...labTest, prepare }, [], variation);
  return [...findings.map(({ reason }) => reason), failure?.rule ?? 'passed'].join(', ');
}

const [MINOR, GRAVE] = [messageEconomy, electionSafety];

test.each<[title: string, LabTest, [Check, Rule][], Variation, outcome: string]>([
  ['a minor rule in a stricter test', STRICTER, [['the test’s', MINOR]], {}, 'minor, passed'],
  ['its subject', { ...STRICTER, property: MINOR }, [['ours', MINOR]], {}, MINOR.id],
  ['its further subject', { ...STRICTER, alsoAbout: [MINOR] }, [['ours', MINOR]], {}, MINOR.id],
  ['a minor rule with --strict', STRICTER, [['ours', MINOR]], { checks: 'strict' }, MINOR.id],
  ['a check of the course', PORT, [['the test’s', MINOR]], {}, MINOR.id],
  ['our check in the course’s test', PORT, [['ours', MINOR]], {}, 'minor, passed'],
  ['the final phase of the course’s test', PORT, [['final', MINOR]], {}, 'minor, passed'],
  [
    'a minor rule, and then another',
    STRICTER,
    [
      ['ours', MINOR],
      ['final', GRAVE],
    ],
    {},
    `minor, ${GRAVE.id}`,
  ],
  ['a minor rule after which the run cannot go on', STRICTER, [['ending', MINOR]], {}, MINOR.id],
  ['a waived check of the course', PORT, [['the test’s', MINOR]], { waived: [MINOR.id] }, 'waived, passed'],
  [
    'a waived rule, and then another',
    STRICTER,
    [
      ['ours', MINOR],
      ['final', GRAVE],
    ],
    { waived: [MINOR.id] },
    `waived, ${GRAVE.id}`,
  ],
  ['a waived rule after which the run cannot go on', STRICTER, [['ending', MINOR]], { waived: [MINOR.id] }, MINOR.id],
])('a test that breaks %s', async (_, labTest, broken, variation, outcome) => {
  expect(await outcomeOf(labTest, broken, variation)).toBe(outcome);
});

test('a rule is not minor in a part that is about it', () => {
  expect(['kvraft/snapshots', 'shardkv'].map((part) => isMinorIn(logIsTrimmed, part))).toEqual([false, true]);
});

test('each minor rule is the subject of a test with points', () => {
  const tests = COURSE_IDS.flatMap((id) => findCourse(id).tests).filter(({ points }) => points > 0);
  const subjects = tests.flatMap(({ property, alsoAbout = [] }) => [property, ...alsoAbout].map(({ id }) => id));
  const minor = CONTRACTS.flatMap(({ rules }) => rules).filter(({ isMinor }) => isMinor);
  expect(minor.filter((rule) => !isAmong(rule, subjects)).map(({ id }) => id)).toEqual([]);
});
