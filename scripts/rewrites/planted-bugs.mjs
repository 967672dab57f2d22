import { loadReference } from '../../src/round/selfcheck/load-reference.ts';
import { loadLabBugs } from '../../src/round/selfcheck/planted-bug.ts';

/**
 * @typedef {object} PlantedBug
 * @property {string} id
 * @property {string} design the id of the correct design in which it is planted.
 * @property {string} test the name of the test that finds it.
 * @property {import('../../src/runner/submission/source-patch.ts').SourcePatch[]} patches
 */

/** @returns {Promise<PlantedBug[]>} */
export async function plantedBugs() {
  const { GO_BUGS } = await loadReference('planted-bugs', 'go', 'index.ts');
  const { UNTIL_2024, SINCE_2025 } = await loadReference('planted-bugs', 'student', 'index.ts');
  const { STYLE_BUGS } = await loadReference('styles', 'bugs', 'index.ts');
  const inDesign = (design, bugs) =>
    bugs
      .filter(({ control, patches }) => control === undefined && patches !== undefined)
      .map(({ id, scenario, test = scenario, patches }) => ({ id, design, test, patches }));
  const inStyle = (style) =>
    inDesign(
      style,
      STYLE_BUGS.map((bug, at) => ({ id: `${style}-${at + 1}`, test: bug.test, patches: bug[style] })),
    );
  return [
    ...inDesign('labs', await loadLabBugs()),
    ...inDesign('go', [...GO_BUGS, ...UNTIL_2024]),
    ...inDesign('go-since-2025', SINCE_2025),
    ...['event-loop', 'heartbeats'].flatMap(inStyle),
  ];
}
