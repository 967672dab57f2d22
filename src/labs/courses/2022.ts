import { defineCourse } from './course.ts';

export const PARTS_UNTIL_2023 = {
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

export const course2022 = defineCourse('2022', '6.824 (2022)', PARTS_UNTIL_2023);
