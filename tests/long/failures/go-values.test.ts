import { expect, test } from 'vitest';
import { OUTCOME } from '../../../src/harness/nodes/variables/line-log.ts';
import { expectValuesAsPrinted } from '../../go/go-values.ts';
import { hasGo } from '../../go/has-go.ts';
import { writersIn } from '../../own-code/page-data.ts';

test.skipIf(!hasGo())('a Go program’s values are those that it prints, with the lines that wrote them', async () => {
  const seen = await expectValuesAsPrinted();
  const steps = seen.record.steps.filter(({ prints }) => prints !== undefined);
  const names = [
    'Text',
    'Log[2].Term',
    'Grid[0][0]',
    'Set[4]',
    'Set[1]',
    'byID[1].Term',
    'count',
    'shared[4]',
    'queue',
    'total',
    'seen',
  ];
  expect(writersIn(seen, steps[3]?.event ?? 0, names)).toMatchInlineSnapshot(`
    {
      "Grid[0][0]": "p.Grid[0][0] += "b"",
      "Log[2].Term": "p.Log[n].Term = 99",
      "Set[1]": "delete(p.Set, n-3)",
      "Set[4]": "p.Set[n] = struct{}{}",
      "Text": "p.Text += "é汉"",
      "byID[1].Term": "s.byID[1].Term += 10",
      "count": "s.count.Add(-7)",
      "queue": "s.queue.PushBack(n)",
      "seen": "seen = append(seen, len(seen)+1)",
      "shared[4]": "s.shared.Delete(n)",
      "total": "total += n",
    }
  `);
  const ways = steps.map((step) =>
    seen.code
      .ranIn(step)
      .filter(({ statement, outcome }) => seen.code.textOf(statement) === 'if n%5 == 0 {' && outcome !== OUTCOME.none)
      .map(({ outcome }) => outcome === OUTCOME.yes),
  );
  expect(ways).toEqual(steps.map((_, round) => [(round + 1) % 5 === 0]));
});
