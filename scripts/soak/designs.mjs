// Our correct solutions. No test may fail any of them, with any seed.
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { changeFiles } from '../../bench/change-files.mjs';
import { publicHabits } from '../../bench/public-habits.mjs';
import { packagePath } from '../../src/base/package-path.ts';
import { COURSES } from '../../src/labs/courses/registry.ts';
import { loadReference } from '../../src/round/selfcheck/load-reference.ts';
import { writePatched } from '../../src/runner/submission/source-patch.ts';
import { promptReplication } from '../../src/testkit/contract/replicated.ts';
import { COORDINATOR_RENAMES, OUTPUT_IN_MESSAGES } from './committing-coordinators.mjs';
import {
  ONE_CALL_AT_A_TIME,
  ONE_CONFIG_AT_A_TIME,
  PAUSES_DURING_CHANGE,
  PAUSES_FOR_SHARDS,
  WAITS_AT_OLD_LEADER,
} from './least-available.mjs';

/**
 * @typedef {import('../../src/testkit/lab-test/lab-test.ts').LabTest} LabTest
 *
 * @typedef {object} Design
 * @property {string} id
 * @property {'typescript' | 'go'} language
 * @property {string[]} courses a part runs in the first of these that has it.
 * @property {(folder: string) => void} write
 * @property {(test: LabTest) => boolean} [mustPass] absent if it must pass all tests of the labs that it has.
 * @property {string[]} [mayBreak] the properties that it is known to lack. A run that fails for one of them is not counted.
 * @property {string[]} [with] as for `labs test --with`.
 */

/** @type {(...names: string[]) => Design['write']} */
function copyOf(...names) {
  return (folder) => {
    for (const name of names) cpSync(packagePath('reference', name), folder, { recursive: true });
  };
}

/** @type {(lab: string) => (test: LabTest) => boolean} */
function uses(lab) {
  return ({ entry }) => entry.name === lab || (lab === 'raft' && entry.observesRaft === true);
}

/** @type {Design} */
const TYPESCRIPT = {
  id: 'labs',
  language: 'typescript',
  courses: COURSES.map(({ id }) => id).reverse(),
  write: copyOf('labs'),
};

/** @type {Design} */
const GO = { id: 'go', language: 'go', courses: ['2022', '2021'], write: copyOf('go') };

/** @type {(id: string, ...args: string[]) => Design} */
const since2025 = (id, ...args) => ({
  id,
  language: 'go',
  courses: ['2026', '2025'],
  write: (folder) => execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), folder, ...args]),
});

/** @type {(variant: import('../../src/round/selfcheck/variant.ts').Variant) => Design} */
const ofVariant = ({ id, lab, patches }) => ({
  ...TYPESCRIPT,
  id,
  mustPass: uses(lab),
  write(folder) {
    TYPESCRIPT.write(folder);
    writePatched(folder, patches);
  },
});

/** @type {(habit: ReturnType<typeof publicHabits>[number], index: number) => Design} */
const ofHabit = ([, lab, , changes, , tooHard = []], index) => ({
  ...GO,
  id: `habit-${index + 1}`,
  mustPass: ({ entry, name }) => entry.name === lab && !tooHard.includes(name),
  write(folder) {
    GO.write(folder);
    changeFiles(join(folder, 'src'), changes);
  },
});

/** @type {(base: Design, id: string, changes: object, mustPass: Design['mustPass']) => Design} */
const changed = (base, id, changes, mustPass) => ({
  ...base,
  id,
  mustPass,
  write(folder) {
    base.write(folder);
    changeFiles(base.language === 'go' ? join(folder, 'src') : folder, changes);
  },
});

/** @type {Design['mustPass']} */
const withoutChallenge2 = (test) => uses('shardkv')(test) && !test.name.includes('challenge-2');

/** The course's own checks in these tests leave too little time for a call that takes seconds to end. */
const NEED_HEARTBEATS = ['raft/election/re-election', 'raft/persistence/figure-8-unreliable'];

/** @returns {Promise<Design[]>} */
export async function correctDesigns() {
  const { VARIANTS } = await loadReference('variants', 'index.ts');
  return [
    TYPESCRIPT,
    { ...TYPESCRIPT, id: 'second-raft', with: ['raft=reference/second-raft'], mustPass: uses('raft') },
    ...VARIANTS.map(ofVariant),
    GO,
    { ...GO, id: 'go-2024', courses: ['2024'], write: copyOf('go', 'go-2024'), mustPass: uses('kvappend') },
    since2025('go-since-2025'),
    { ...since2025('go-tester', '--tester'), courses: ['2026'], mustPass: ({ original }) => original !== undefined },
    since2025('event-loop', 'event-loop', 'services'),
    {
      ...since2025('heartbeats', 'heartbeats', 'services'),
      mustPass: uses('raft'),
      // A Raft that sends entries only with its heartbeats is too slow for the services' speed tests, and for some of their searches.
      mayBreak: [promptReplication.name],
    },
    ...publicHabits(true).map(ofHabit),
    changed(GO, 'coordinator-renames', COORDINATOR_RENAMES, uses('mapreduce')),
    changed(GO, 'output-in-messages', OUTPUT_IN_MESSAGES, uses('mapreduce')),
    changed(GO, 'one-config-at-a-time', ONE_CONFIG_AT_A_TIME, uses('shardkv')),
    changed(GO, 'pauses-during-change', PAUSES_DURING_CHANGE, withoutChallenge2),
    changed(TYPESCRIPT, 'pauses-for-shards', PAUSES_FOR_SHARDS, withoutChallenge2),
    changed(
      GO,
      'one-call-at-a-time',
      ONE_CALL_AT_A_TIME,
      (test) => uses('raft')(test) && !NEED_HEARTBEATS.includes(test.name),
    ),
    changed(GO, 'waits-at-old-leader', WAITS_AT_OLD_LEADER, ({ entry }) => entry.observesRaft === true),
  ];
}
