import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S08: LabBug = {
  id: 'S08',
  name: 'shard-delete-early',
  part: 'shardkv',
  bug: 'A group confirms a shard before it has committed it.',
  rule: 'a shard is never nowhere: the old owner keeps it until the new one has committed it',
  scenario: 'shardkv/receiver-cut-off',
  expected: ['safe handover', 'acknowledged writes last', 'progress'],
  patches: [
    {
      file: 'shardkv/handover.ts',
      find: "    const result = await this.replica.submit({ ...this.ids.next(), op: 'install', ...cargo });\n    return result ?? { err: 'ErrWrongLeader' };",
      replace:
        "    void this.replica.submit({ ...this.ids.next(), op: 'install', ...cargo });\n    return { err: 'OK' };",
    },
  ],
};
