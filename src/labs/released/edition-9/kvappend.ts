import { oneAtATime } from '../../../contract/kvappend.ts';
import { ODD_TEXTS, TestList } from '../../../testkit/verbs.ts';
import { KVAPPEND } from '../../kvappend/lab.ts';

/** The tests that changed in edition 10, as they were before. */
export const tests = new TestList();

tests.add(KVAPPEND, {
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
