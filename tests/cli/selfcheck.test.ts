import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labs } from './in-process.ts';
import { folderWith, withoutNotes } from './labs.ts';

const FEW = ['--seeds', '1', '--reference-seeds', '0'];

test('a planted bug runs against its part; the page says which test caught it, and as what', async () => {
  const page = join(folderWith({}), 'selfcheck.md');
  const { exitCode, stdout, stderr } = await labs(['selfcheck', 'R09', 'R04', ...FEW, '--page', page]);
  expect(withoutNotes(stderr)).toBe('');
  expect(stdout.trim().split('\n').sort().join('\n')).toMatchInlineSnapshot(`
    "
    caught as expected: 1 of 1; false alarms: 0
    tests that caught none of these bugs: 2A/initial-election
    ✓ R04 self-vote-not-recorded       control: 0 of 1 seeds failed
    ✓ R09 no-step-down                 test 1/1, part 1/1"
  `);
  expect(exitCode).toBe(0);
  expect(readFileSync(page, 'utf8').replace(/in \d+ min, on \d+ cores/, 'in N min, on N cores')).toMatchInlineSnapshot(`
    "# Which planted bugs the tests of 2022 catch

    \`labs selfcheck\` puts one bug at a time into the reference solution, and runs the tests. Each bug has a test that was
    written for it. A bug counts as caught if this test fails with every seed, and some test of its part with at least
    95 % of the seeds. The failures must report a property that the bug breaks, because a mere crash proves nothing.
    Runs are judged as in grading, so a warning does not count.
    A _control_ is a change that breaks no rule, so all tests must pass with it.

    This page was made by \`labs selfcheck R09 R04 --seeds 1 --part-seeds 1 --reference-seeds 0\` in N min, on N cores.

    - Caught: 1 of 1 bugs. If any reported property counts: 1.
    - Only a warning: 0.
    - False alarms: 0.

    | bug | mistake | its test | caught with | events until the failure | reported properties | only a warning in |
    | --- | --- | --- | --- | --- | --- | --- |
    | R04 self-vote-not-recorded | A candidate counts its own vote, but leaves votedFor empty. | 2A/two-candidates | control |  | passes: a candidate or leader votes for nobody else, and if it steps down in the same term, another server has won already, without its vote |  |
    | R09 no-step-down | A higher term is adopted, but the server keeps its role. | 2A/re-election | 1 of 1 seeds | 53 | election safety, leader needs a majority |  |

    ## Which test catches which bug

    A test caught a bug with every seed, unless a percentage shows with how many. A bug is in brackets if the test only
    reported properties that the bug does not break.

    | test | bugs |
    | --- | --- |
    | 2A/re-election | R09 |
    | 2A/many-elections | R09 |
    | 2A/split-votes | R09 |
    | 2A/two-candidates | R09 |
    | 2A/stale-leader | R09 |
    | 2A/later-term | R09 |
    | 2A/late-requests | R09 |
    | 2A/one-voter | R09 |
    | 2A/swarm | R09 |

    ## Tests that caught no bug

    These tests may be useful all the same: they may find bugs that are not in the list.

    - 2A/initial-election
    "
  `);
});

test('which test caught which bug is there for programs', async () => {
  const { exitCode, stdout } = await labs(['selfcheck', 'R02', '--part-seeds', '0', '--reporter', 'json', ...FEW]);
  expect(exitCode).toBe(0);
  expect(JSON.parse(stdout)).toMatchInlineSnapshot(`
    {
      "idleTests": [],
      "plantedBugs": [
        {
          "asExpected": true,
          "catches": [
            {
              "events": 31,
              "runs": 1,
              "seeds": 1,
              "seedsAsExpected": 1,
              "test": "2C/vote-survives-crash",
            },
          ],
          "caught": true,
          "events": 31,
          "id": "R02",
          "isControl": false,
          "name": "vote-no-persist",
          "onlyWarned": false,
          "part": "2C",
          "partCaught": 1,
          "partCaughtAsExpected": 1,
          "properties": [
            "one vote per term",
          ],
          "scenario": "2C/vote-survives-crash",
          "seeds": 1,
          "tests": [
            "2C/vote-survives-crash",
          ],
          "warnedBy": [],
        },
      ],
      "references": [],
      "summary": {
        "asExpected": 1,
        "caught": 1,
        "falseAlarms": 0,
        "hints": {
          "general": 0,
          "right": 0,
          "wrong": 0,
        },
        "hintsUnlisted": {
          "general": 0,
          "right": 0,
          "wrong": 0,
        },
        "onlyWarned": 0,
        "total": 1,
      },
      "version": 1,
    }
  `);
});

test('a bug that is not planted is refused', async () => {
  const { exitCode, stderr } = await labs(['selfcheck', 'R99']);
  expect(stderr.replace(/known: R01, .*, 4B$/m, 'known: …')).toMatchInlineSnapshot(`
    "error: 'R99' is neither a planted bug of a lab nor a part that has one
    hint:  did you mean 'R09'? known: …
    "
  `);
  expect(exitCode).toBe(2);
});

test('a planted bug is looked for where it is: in a lab or in a system', async () => {
  const asLab = await labs(['selfcheck', 't01']);
  expect(asLab.stderr).toMatchInlineSnapshot(`
    "error: T01 is a planted bug of spanner, not of a lab
    hint:  labs compare --plant T01 shows that bug
    "
  `);
  expect(asLab.exitCode).toBe(2);
  const asSystem = await labs(['compare', '--plant', 's01']);
  expect(asSystem.stderr).toMatchInlineSnapshot(`
    "error: S01 is a bug planted in a lab solution, but labs compare runs only the systems of the lectures
    hint:  labs selfcheck S01 shows which tests of part shardkv catch that bug
    "
  `);
  expect(asSystem.exitCode).toBe(2);
});
