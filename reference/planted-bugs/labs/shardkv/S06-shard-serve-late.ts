import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S06: LabBug = {
  id: 'S06',
  name: 'shard-serve-late',
  part: 'shardkv',
  bug: 'A server checks whether it serves a shard when a request arrives, not when its entry is applied.',
  rule: 'an entry behind the configuration belongs to the new owner (sharding lab)',
  scenario: 'shardkv/writes-during-handover',
  expected: ['acknowledged writes last', 'no stale reads'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: '  private leaving: readonly Departure[] = [];\n',
      replace: '  private leaving: readonly Departure[] = [];\n  private readonly left = new Map<number, KVStore>();\n',
    },
    {
      file: 'shardkv/shard-machine.ts',
      find: '    this.held.delete(shard);\n',
      replace: '    this.left.set(shard, this.held.get(shard)!);\n    this.held.delete(shard);\n',
    },
    {
      file: 'shardkv/shard-machine.ts',
      find: "return this.canServe(shard) ? this.held.get(shard)!.apply(command) : { err: 'ErrWrongGroup' };",
      replace:
        "const store = this.held.get(shard) ?? this.left.get(shard);\n    return store ? store.apply(command) : { err: 'ErrWrongGroup' };",
    },
  ],
};
