import * as fc from 'fast-check';
import { beforeAll, describe, expect } from 'vitest';
import { LAB_BUGS } from '../../../reference/planted-bugs/labs/index.ts';
import { accusationsIn } from '../../../src/failures/explain/accusations.ts';
import { ParsedCode } from '../../../src/failures/own-code/parsed-code.ts';
import { SlicedRun } from '../../../src/failures/slice/sliced-run.ts';
import { MARK } from '../../../src/harness/nodes/variables/line-log.ts';
import { UNREAD } from '../../../src/harness/nodes/variables/value.ts';
import { checkProperty } from '../../property.ts';
import { explained } from '../../scenario/search/explained.ts';

/** Each takes a piece out of a record, and leaves the mark that a recorder would. */
const CUTS = {
  'a full record'(record, _code, { event }) {
    record.code.fullAt = event;
    for (const step of record.steps.filter((each) => each.event >= event))
      Object.assign(step, { ran: undefined, changes: undefined });
  },
  'a dropped root'({ steps }, _code, first) {
    const own = steps.filter(({ node }) => node === first.node);
    const roots = new Set(own.flatMap(({ changes = [] }) => changes.map(([[root]]) => root)));
    first.changes = [...roots].map((root) => [[root], UNREAD, -1]);
    for (const step of own.slice(own.indexOf(first) + 1)) {
      if (step.told === 'boot') break;
      step.changes = undefined;
    }
  },
  'gaps in steps'(record, code, { event }) {
    const kept = 1 + (event % 12);
    for (const [at, path] of code.paths.entries()) {
      if (path.length <= 2 * kept) continue;
      path.splice(kept, path.length - 2 * kept, MARK.gap);
      record.code.paths[at] = path.join(' ');
    }
  },
  'cut strings'({ steps }, _code, { event }) {
    const kept = 3 + (event % 8);
    const cut = (value) => {
      if (typeof value !== 'string') return value && { ...value, items: value.items.map(cut) };
      const isLong = value.endsWith('"') && value.length > 2 * kept;
      return isLong ? `${value.slice(0, kept)}…${value.slice(-kept)} (length ${value.length - 2})` : value;
    };
    for (const step of steps) step.changes &&= step.changes.map(([path, value, site]) => [path, cut(value), site]);
  },
};

/** The rules that accuse a step, whatever has failed. */
function accusers(record, code, program): string[] {
  const parsed = new ParsedCode({ code, program }, record);
  return accusationsIn(new SlicedRun(record, parsed), parsed).map(({ by }) => by);
}

describe.each(['R02', 'R11', 'R20', 'R30', 'K03', 'K13', 'C05'])('the scenario of %s', (name) => {
  const { scenario, patches } = LAB_BUGS.find(({ id }) => id === name);
  const bugs = patches.map(({ file, find, replace }) => ({ file, from: find, to: replace }));

  describe.each([
    ['with the bug', bugs],
    ['without it', []],
  ])('%s', (_, planted) => {
    let whole = {};
    beforeAll(async () => {
      const {
        explanation,
        code: { code, program },
      } = await explained(scenario, planted);
      const { record } = explanation.run;
      whole = { record, code, program, before: accusers(record, code, program) };
    });

    checkProperty(
      'gets no new accusation when a piece of its record is cut out',
      fc.property(fc.noShrink(fc.noBias(fc.nat())), (position) => {
        for (const [kind, cut] of Object.entries(CUTS)) {
          const [record, code] = structuredClone([whole.record, whole.code]);
          cut(record, code, record.steps[position % record.steps.length]);
          expect(
            accusers(record, code, whole.program).filter((by) => !whole.before.includes(by)),
            kind,
          ).toEqual([]);
        }
      }),
      4,
    );
  });
});
