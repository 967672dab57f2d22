import { expect, test } from 'vitest';
import { hasGo } from '../../../../go/has-go.ts';
import { explanationIn, planted } from '../../../failures/explain-bug.ts';
import { SHOWN_BY_OWN_BUG } from './shown-lemmas.ts';
import { showsLemma } from './shows-lemma.ts';

test.for(Object.entries(SHOWN_BY_OWN_BUG))('the lemma %s explains a bug', async ([lemma, bug], { skip }) => {
  skip(bug.solution !== 'typescript' && !hasGo());
  const full = await explanationIn(planted(bug).folder, bug);
  const told = full?.explanation.keyEvents.map(({ role, rule, text }) => `${role} ${rule}: ${text}`).join('\n');
  expect(full && (await showsLemma(full, lemma)), `${full?.failure.message}\n${told}`).toBe(true);
});
