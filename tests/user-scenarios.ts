import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LAB_BUGS } from '../reference/planted-bugs/labs/index.ts';
import { packagePath } from '../src/base/package-path.ts';
import { applyPatches } from '../src/runner/submission/source-patch.ts';
import { bundleScenarios } from '../src/scenarios/compile/bundle-scenarios.ts';
import { listScenarios } from '../src/scenarios/compile/list-scenarios.ts';
import { sourceOf } from '../src/scenarios/realms/load-script.ts';
import { folderWith } from './cli/labs.ts';

/** One line, so that the code after it begins in line 2. */
export const IMPORTS = "import assert from 'node:assert/strict'; import { scenario } from 'labs/scenario';\n";

/** A file with one scenario, whose body begins in line 3. */
export function scenarioFile(name: string, body = '', options: object = {}): string {
  const given = Object.keys(options).length > 0 ? `${JSON.stringify(options)}, ` : '';
  return `${IMPORTS}scenario('${name}', ${given}async (cluster) => {\n${body}\n});\n`;
}

/** A scenario of Raft whose run depends on the order of all microtasks, with its digest for seed 1. */
export const RACES = {
  body: `const leader = await cluster.leader();
  const ticks = async () => { for (let n = cluster.random.int(0, 12); n > 0; n--) await null; };
  let submitted = 0;
  await Promise.all(['a', 'b', 'c'].map(async (letter) => {
    for (let i = 0; i < 8; i++) {
      const before = submitted;
      const seen = cluster.until(i % 2 ? () => submitted > before : async () => { await ticks(); return submitted > before; });
      const work = cluster.submit(leader, letter + i).then(ticks).then(() => submitted++);
      await Promise.race([seen, cluster.completes(work, 50)]);
      await ticks();
      await Promise.all([seen, work, cluster.agree(letter + Math.random()), cluster.leader().then(ticks), cluster.state(leader).then(ticks)]);
    }
  }));`,
  digest: '65c8444da1fb25dca19c38994df059d8f7e7d5e92c9478691f16cbd603cf7f1e',
};

/** The script and the scenarios of a file, or its problem. This is quicker than `loadScenarioFiles`, which starts processes. */
export async function compile(text: string) {
  const bundled = await bundleScenarios(join(folderWith({ 'a.scenario.ts': text }), 'a.scenario.ts'));
  if ('message' in bundled) return bundled;
  const { script } = bundled;
  const listing = await listScenarios(script);
  const placed = ({ line, ...rest }) => ({ ...rest, at: sourceOf(script, line) });
  return 'message' in listing
    ? placed(listing)
    : { script, scenarios: listing.scenarios.map(placed), lab: listing.lab };
}

/** Copies a reference into a folder, with a planted bug if one is named. */
export function withReference(reference: string, { bug = '', folder = folderWith({}) } = {}): string {
  cpSync(packagePath('reference', reference), folder, { recursive: true });
  const patches = bug === '' ? [] : LAB_BUGS.find(({ name }) => name === bug).patches;
  for (const file of new Set(patches.map((patch) => patch.file)))
    writeFileSync(join(folder, file), applyPatches(readFileSync(join(folder, file), 'utf8'), file, patches));
  return folder;
}

/** A config in which 2A has only one of our tests, with one point and one seed. */
export function smallConfig(more: object = {}): string {
  const parts = { '2A': { points: 1, tests: { '2A/initial-election': 1 } } };
  return JSON.stringify({
    version: 1,
    course: '2022',
    seeds: 1,
    parts,
    ci: { parts: ['2A'] },
    grade: { parts: ['2A'] },
    ...more,
  });
}
