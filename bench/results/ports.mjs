import { findLabTree } from '../../dist/submission/go/lab-tree.js';
import { compare, formatComparisons, kindOf } from '../ports/compare.mjs';
import { UNCHANGED } from '../ports/copies.mjs';
import { inOrderOfLot, pairsOf } from '../ports/pairs-of.mjs';
import { testersOf } from '../ports/testers.mjs';
import { share, table } from './page.mjs';

const TESTS = 2;
const SEEDS_MAX = 3;
/** A single test gets this share of a whole part's CPU time. */
const SHARE_OF_LIMIT = 1 / 6;

/** @type {import('../results.mjs').Group} */
export async function ports({ pairs, solutions }, labs, results) {
  const testers = testersOf({ ...labs, cpuLimitS: labs.cpuLimitS * SHARE_OF_LIMIT }, results);
  const kinds = [];
  for (const { name, folder, parts } of [...pairs.subjects, ...solutions.subjects]) {
    const tests = pairsOf(findLabTree(folder), parts).filter(({ lab }) => lab !== 'mapreduce');
    const drawn = inOrderOfLot(tests, 1, name).slice(0, TESTS);
    const comparisons = await compare(testers, folder, drawn, SEEDS_MAX);
    console.log(formatComparisons(name, UNCHANGED, comparisons).join('\n'));
    kinds.push(...(comparisons?.map(kindOf) ?? drawn.map(() => 'not built')));
  }
  const count = (wanted) => kinds.filter((kind) => kind === wanted).length;
  const decided = kinds.filter((kind) => ['both pass', 'both fail', 'differ'].includes(kind));
  const rows = [
    ['Tests with the same verdict', share(decided, (kind) => kind !== 'differ')],
    ['Tests that fail in both versions', share(decided, (kind) => kind === 'both fail')],
  ];
  const others = ['flaky', 'cut off', 'not built'].map((kind) => `${count(kind)} ${kind}`).join(', ');
  return [
    table(['figure', 'value'], rows),
    `The sample has ${TESTS} random tests for each finished solution and each faulty program, without MapReduce.\nTests left out of the count: ${others}.`,
    pairs.description,
  ];
}
