/**
 * @typedef {object} Mark what a program gets with one seed.
 * @property {{ name: string, outcome: string, property?: string, message?: string }[]} tests a bug's own test comes first.
 * @property {number} errors the number of errors that the report shows.
 *
 * @typedef {(seed: number) => Promise<Mark>} Marker
 */

export const PASSES = 'passes';

/** A rewrite may give a seed another run. So many further seeds show whether the two programs differ, or only their runs. */
const FURTHER_SEEDS = 5;

/** The statements about a mark that a rewrite must leave true. The errors are only comparable if the same tests fail. @type {(mark: Mark, other: Mark) => string[]} */
function differences(mark, other) {
  const tests = mark.tests.filter(({ outcome }, at) => outcome !== other.tests[at].outcome);
  if (tests.length > 0) return tests.map(({ name, outcome }) => `${name} ${outcome}`);
  return mark.errors === other.errors ? [] : [errorsOf(mark)];
}

/** @type {(mark: Mark) => string} */
const errorsOf = ({ errors }) => `the report has ${errors} ${errors === 1 ? 'error' : 'errors'}`;

/** @type {(mark: Mark) => string[]} */
const factsOf = (mark) => [...mark.tests.map(({ name, outcome }) => `${name} ${outcome}`), errorsOf(mark)];

/**
 * Compares a planted bug with its rewritten copy. A difference is a finding, unless each of the two gets the other's result with
 * another seed. The bug must also still cost a point.
 *
 * @type {(versions: { original: Marker, rewritten: Marker }, seed: number) => Promise<{ findings: string[], notes: string[] }>}
 */
export async function compare({ original, rewritten }, seed) {
  const [after, before] = [await rewritten(seed), await original(seed)];
  const [old, changed] = [differences(before, after), differences(after, before)];
  const marks = { original: [before], rewritten: [after] };
  const shows = (version, fact) => marks[version].some((mark) => factsOf(mark).includes(fact));
  const isChance = (_, at) => shows('original', changed[at]) && shows('rewritten', old[at]);
  const costsPoint = () => marks.rewritten.some(({ tests }) => tests[0].outcome.startsWith('breaks'));
  for (let next = seed + 1; next <= seed + FURTHER_SEEDS && !(changed.every(isChance) && costsPoint()); next++) {
    marks.rewritten.push(await rewritten(next));
    marks.original.push(await original(next));
  }
  const texts = changed.map((fact, at) => `${old[at]}; after the rewrite, ${fact}`);
  const free = costsPoint() ? [] : [`the bug costs no point in ${after.tests[0].name}`];
  return { findings: [...texts.filter((text, at) => !isChance(text, at)), ...free], notes: texts.filter(isChance) };
}
