import { defineCourse } from './course.ts';

export const PARTS_SINCE_2025 = {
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

export const course2026 = defineCourse('2026', '6.5840 (2026)', PARTS_SINCE_2025);
