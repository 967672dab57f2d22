import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K29: LabBug = {
  id: 'K29',
  name: 'kv-dedup-by-text',
  part: 'kvraft/service',
  bug: 'Duplicates are recognised by their text: if a client writes the same text twice in a row, the second write is ignored.',
  rule: 'key/value lab: the service executes each clerk call exactly once; two calls with the same arguments are two',
  scenario: 'kvraft/service/same-texts',
  expected: ['exactly once', 'whole values', 'linearizability', 'acknowledged writes last', 'no stale reads'],
  patches: [
    {
      file: 'kvraft/kv-store.ts',
      find: '    if (this.hasApplied(write)) return;\n',
      replace:
        '    const text = [write.op, write.key, write.value].join();\n    if (latestTexts.get(this)?.get(write.clientId) === text) return;\n    latestTexts.set(this, new Map(latestTexts.get(this)).set(write.clientId, text));\n',
    },
    {
      file: 'kvraft/kv-store.ts',
      find: '/** Values by key, and',
      replace: 'const latestTexts = new WeakMap<KVStore, Map<string, string>>();\n\n/** Values by key, and',
    },
  ],
};
