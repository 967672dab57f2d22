import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K30: LabBug = {
  id: 'K30',
  name: 'kv-empty-put',
  part: 'kvraft/service',
  bug: 'An empty value counts as no value: the put does nothing.',
  rule: 'key/value lab: Put(key, value) replaces the value for a key, whatever the value',
  scenario: 'kvraft/service/same-texts',
  expected: ['whole values', 'linearizability', 'acknowledged writes last', 'no stale reads'],
  patches: [
    {
      file: 'kvraft/kv-store.ts',
      find: '    if (this.hasApplied(write)) return;\n',
      replace: '    if (this.hasApplied(write) || !write.value) return;\n',
    },
  ],
};
