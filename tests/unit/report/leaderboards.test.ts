import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findFormat, renderReport } from '../../../src/report/registry.ts';
import { documentOf, FACTS, failure, part, run } from './nasty-document.ts';

const test = fc.record({ isPassed: fc.boolean(), values: fc.array(fc.nat(99), { maxLength: 2 }) });

it('both leaderboards begin with the visible score, and no measure stands unnamed in the column of another', async () => {
  const property = fc.property(fc.array(test, { minLength: 1, maxLength: 4 }), (tests) => {
    const runs = tests.map(({ isPassed, values }, index) =>
      run({
        id: `2A/t${index}`,
        ...(isPassed
          ? { measures: values.map((value, place) => ({ name: `m${place}`, value })) }
          : { status: 'failed', failure: failure() }),
      }),
    );
    const document = documentOf([part('2A', [...runs, run({ id: '2A/withheld' })])]);
    const facts = { ...FACTS, visibility: new Map([['2A/withheld', 'after_published']]) };
    const render = (name: string) => renderReport(findFormat(name), document, facts).trimEnd();
    const columns = tests.flatMap(({ isPassed, values }, index) =>
      values.map((value, place) => ({ name: `m${place} (2A/t${index})`, value, isPassed })),
    );
    const reported = columns.filter(({ isPassed }) => isPassed).map(({ name, value }) => ({ name, value }));
    const score = 2 * tests.filter(({ isPassed }) => isPassed).length;

    const { leaderboard = [] } = JSON.parse(render('gradescope'));
    expect(leaderboard).toMatchObject(reported.length === 0 ? [] : [{ value: score, order: 'desc' }, ...reported]);
    const [total, , ...cells] = JSON.parse(render('autolab').split('\n').at(-1)).scoreboard;
    expect([total, ...cells.map((cell) => Number.parseFloat(cell))]).toEqual([
      score,
      ...reported.map(({ value }) => value),
    ]);
    for (const [place, { name }] of reported.entries())
      if (tests.every(({ isPassed }) => isPassed)) expect(cells[place]).toBeTypeOf('number');
      else if (columns[place].name !== name) expect(cells[place]).toContain(name);
  });
  await fc.assert(property);
});
