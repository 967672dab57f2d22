import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S08: LabBug = {
  id: 'S08',
  name: 'shard-delete-early',
  part: 'shardkv',
  bug: 'A group confirms a shard before it has committed it.',
  rule: 'a shard is never nowhere: the old owner keeps it until the new one has committed it',
  scenario: 'shardkv/receiver-cut-off',
  expected: ['safe handover', 'acknowledged writes last', 'progress'],
  hint: 'acknowledge a shard only when its log entry is applied: a leader that has only called start() may lose it, and the old owner deletes its copy',
  patches: [
    {
      file: 'shardkv/handover.ts',
      find: "    const result = await this.replica.submit({ ...this.ids.next(), op: 'install', ...cargo });\n    return result ?? { err: 'ErrWrongLeader' };",
      replace:
        "    void this.replica.submit({ ...this.ids.next(), op: 'install', ...cargo });\n    return { err: 'OK' };",
    },
  ],
};
