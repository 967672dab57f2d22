import { hashOfFiles } from './hash-of.mjs';

/**
 * The end of one run of a test. `not built` holds for the whole copy.
 *
 * @typedef {{ status: 'passed' | 'failed' | 'cut off' | 'not built', reason?: string }} Verdict
 */

/** @typedef {import('./pairs-of.mjs').Pair & { ours: Verdict[], theirs: Verdict[] }} Comparison */

const KINDS = ['both pass', 'both fail', 'differ', 'flaky', 'cut off'];

/**
 * Runs each test in both testers with one seed, and with more as long as they differ.
 *
 * @returns {Promise<Comparison[] | undefined>} undefined if the copy does not compile.
 */
export async function compare(testers, folder, pairs, seedsMax) {
  const code = hashOfFiles(folder, ['.']);
  const comparisons = pairs.map((pair) => ({ ...pair, ours: [], theirs: [] }));
  let open = comparisons;
  for (let seed = 1; seed <= seedsMax && open.length > 0; seed++) {
    for (const side of ['theirs', 'ours']) {
      const verdicts = await storedOrRun(testers[side], { folder, code, seed }, open);
      if (verdicts.some(({ status }) => status === 'not built')) return undefined;
      for (const [offset, comparison] of open.entries()) comparison[side].push(verdicts[offset]);
    }
    open = open.filter((comparison) => kindOf(comparison) === 'differ');
  }
  return comparisons;
}

async function storedOrRun({ run, file }, { folder, code, seed }, pairs) {
  const idOf = ({ lab, name }) => `${code} ${lab} ${name} ${seed}`;
  const verdicts = new Map(pairs.map((pair) => [pair, file.find(idOf(pair))]));
  const missing = pairs.filter((pair) => verdicts.get(pair) === undefined);
  for await (const [pair, verdict] of missing.length > 0 ? run(folder, missing, seed) : []) {
    file.add({ id: idOf(pair), ...verdict });
    verdicts.set(pair, verdict);
  }
  return [...verdicts.values()];
}

/** A test is flaky if it passes and fails in the same tester. */
function kindOf({ ours, theirs }) {
  if ([...ours, ...theirs].some(({ status }) => status === 'cut off')) return 'cut off';
  if ([ours, theirs].some((runs) => runs.some(({ status }) => status !== runs[0].status))) return 'flaky';
  if (ours[0].status !== theirs[0].status) return 'differ';
  return ours[0].status === 'passed' ? 'both pass' : 'both fail';
}

/** @param {Comparison[]} comparisons */
export function summary(comparisons) {
  const count = (kind) => comparisons.filter((each) => kindOf(each) === kind).length;
  const agreeing = count('both pass') + count('both fail');
  const kinds = KINDS.map((kind) => `${count(kind)} ${kind}`).join(', ');
  return `${agreeing} of ${agreeing + count('differ')} agree (${kinds})`;
}

/** The lines for a copy: its count, and each test on which the testers do not agree. */
export function formatComparisons(folder, { id, description }, comparisons) {
  if (comparisons === undefined) return [`${folder}, ${id}: not compared, because it does not compile`];
  const doubtful = comparisons.filter((each) => !kindOf(each).startsWith('both'));
  return [
    `${folder}, ${id}: ${summary(comparisons)}`,
    ...(doubtful.length > 0 ? description : []),
    ...doubtful.flatMap((each) => [
      `  ${each.name}, ${kindOf(each)}`,
      `    port      ${formatRuns(each.ours)}`,
      `    original  ${formatRuns(each.theirs)}`,
    ]),
  ];
}

function formatRuns(runs) {
  if (runs.at(-1).status === 'cut off') return 'cut off';
  const failures = runs.filter(({ status }) => status === 'failed');
  return `fails ${failures.length} of ${runs.length} ${failures[0]?.reason.slice(0, 160) ?? ''}`;
}
