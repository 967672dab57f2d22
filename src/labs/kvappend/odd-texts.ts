import { ODD_TEXTS } from '../kvraft/odd-texts.ts';
import { defineKvappendTest } from './define-kvappend-test.ts';
import { oneAtATime } from './properties.ts';

export const oddTexts = defineKvappendTest({
  name: 'kvappend/odd-texts',
  title: 'any string works as a key or value, and the same string may be appended twice',
  property: oneAtATime,
  hint: 'a duplicate is recognized by its key and value, not by its request number; an empty value is taken for a missing one',
  isExtra: true,
  minimum: { operations: 3 * ODD_TEXTS.length },
  async run({ cluster }) {
    const [writer, reader] = [cluster.newClerk(), cluster.newClerk()];
    for (const text of ODD_TEXTS) {
      await writer.append(text, text);
      await writer.append(text, text);
    }
    for (const text of ODD_TEXTS) await reader.get(text);
  },
});
