import { expect, test } from 'vitest';
import { checkOperations, kvModel, labelOperation } from '../src/index.ts';
import { type Claims, type Op, queueClaims, searchClaims, textClaims, versionClaims } from './claims.ts';
import { plantedHistory, queue, store, versionedStore, type Workload } from './planted-histories.ts';
import { holds, seeds } from './property.ts';
import { searched } from './searched.ts';

test.each<[string, number, Workload, Claims]>([
  ['a store', 2_000, store, { ...textClaims, ...searchClaims(kvModel) }],
  ['a store, by the search', 300, { ...store, model: searched(kvModel) }, searchClaims(kvModel)],
  ['a store with versions', 1_000, versionedStore, versionClaims],
  ['a queue', 1_000, queue, queueClaims],
])(
  'with lost, doubled and stale operations, the history proves the sentence: %s',
  async (name, runs, workload, claims) => {
    const { model } = workload;
    const patterns = Object.entries(claims).map(([pattern, claim]) => ({ pattern: new RegExp(`^${pattern}$`), claim }));
    const met = new Set<unknown>();
    await holds(name, seeds, runs, (seed) => {
      const history = plantedHistory(workload, ['lost', 'doubled', 'stale', 'rolled back', 'early'], seed) as Op[];
      history.sort((a, b) => a.callAt - b.callAt);
      const { outcome, reason } = checkOperations(model, history);
      if (outcome === 'ok') return;
      const labels = history.map((operation) => labelOperation(model, operation));
      const marked = labels.reduce((text, label, i) => text.replaceAll(label, `<${i}>`), reason!.sentence);
      const named = [...marked.matchAll(/<(\d+)>/g)].map(([, i]) => history[Number(i)]!);
      const known = patterns.find(({ pattern }) => pattern.test(marked.replace(/<\d+>/g, '@')));
      met.add(known);
      // A sentence without a claim fails, too.
      expect(known?.claim(history, ...named), [reason!.sentence, ...labels].join('\n')).toBe(true);
    });
    expect(met.size).toBeGreaterThan(0.7 * patterns.length);
  },
);
