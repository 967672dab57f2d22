import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S13: LabBug = {
  id: 'S13',
  name: 'shard-install-any-time',
  part: 'shardkv',
  bug: 'A shard that arrives a second time replaces the first copy, which has newer writes.',
  rule: 'a shard changes hands once in a configuration',
  scenario: 'shardkv/late-copies',
  expected: ['acknowledged writes last', 'no stale reads'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: '    if (cargo.configNum !== this.config.num || !this.isAwaited(cargo.shard)) return;',
      replace: '    if (!this.isAssigned(cargo.shard)) return;',
    },
    {
      file: 'shardkv/handover.ts',
      find: "    if (this.machine.hasReceived(cargo)) return { err: 'OK' };\n",
      replace: '',
    },
  ],
};
