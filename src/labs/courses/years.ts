import { testerTraits } from '../../testkit/lab-test/tester-traits.ts';
import { type Course, defineCourse, withLaterTests } from './course.ts';

const PARTS_UNTIL_2023 = {
  '1': 'mapreduce',
  '2A': 'raft/election',
  '2B': 'raft/log',
  '2C': 'raft/persistence',
  '2D': 'raft/snapshots',
  '3A': 'kvraft/service',
  '3B': 'kvraft/snapshots',
  '4A': 'shardctrler',
  '4B': 'shardkv',
};

/** Raft has no snapshots of its own: they are a part of Lab 3B. */
const { '2D': _, ...PARTS_OF_2020 } = PARTS_UNTIL_2023;

/** The labs of 2022 after a new Lab 2, the key/value server on one machine. */
const PARTS_OF_2024 = {
  '1': 'mapreduce',
  '2': 'kvappend',
  '3A': 'raft/election',
  '3B': 'raft/log',
  '3C': 'raft/persistence',
  '3D': 'raft/snapshots',
  '4A': 'kvraft/service',
  '4B': 'kvraft/snapshots',
  '5A': 'shardctrler',
  '5B': 'shardkv',
};

const PARTS_SINCE_2025 = {
  '1': 'mapreduce',
  '2': 'kvsrv',
  '3A': 'raft/election',
  '3B': 'raft/log',
  '3C': 'raft/persistence',
  '3D': 'raft/snapshots',
  '4A': 'rsm',
  '4B': 'kvraft1/service',
  '4C': 'kvraft1/snapshots',
  '5A': 'shardkv1/groups',
  '5B': 'shardkv1/recovery',
  '5C': 'shardkv1/concurrent',
};

export const YEARS: readonly Course[] = [
  // Its lectures are on video. Nobody asked for more than one operation a heartbeat.
  withLaterTests(defineCourse('2020', '6.824 (2020)', PARTS_OF_2020, { hasNoSpeedLimit: true }), [
    '1/job-count',
    '1/early-exit',
    '2A/many-elections',
    '2B/follower-failure',
    '2B/leader-failure',
    '4A/same-config-on-servers',
  ]),
  // The service of its tester skips commands that its snapshot covers already.
  withLaterTests(
    defineCourse('2021', '6.824 (2021)', PARTS_UNTIL_2023, { skipsOldCommands: testerTraits(2021).skipsOldCommands }),
    ['2B/follower-failure', '2B/leader-failure', '2D/snapshot-all-crash', '2D/snapshot-init'],
  ),
  defineCourse('2022', '6.824 (2022)', PARTS_UNTIL_2023),
  defineCourse('2024', '6.5840 (2024)', PARTS_OF_2024),
  // The two tests of the lock that the course has added in 2026 are extra tests.
  withLaterTests(defineCourse('2025', '6.5840 (2025)', PARTS_SINCE_2025), ['2/reliable-basic', '2/reliable-nested']),
  defineCourse('2026', '6.5840 (2026)', PARTS_SINCE_2025),
];
