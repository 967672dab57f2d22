import { readFileSync } from 'node:fs';
import { dirname, posix, relative, sep } from 'node:path';
import { uniqueBy } from '../../base/group-by.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import type { Config } from '../../config/schema.ts';
import { liesIn } from '../../plan/scenarios/origins.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';

interface CarriedScenarios {
  /** By their paths from the autograder's config. */
  files: Map<string, Buffer>;
  /** The keys that this config needs for them. */
  keys: Pick<Config, 'scenarios' | 'labs' | 'hidden'>;
}

/** The scenarios and hidden tests of some parts, and every `lab.ts`, with their imports and stubs. Undefined if the config names none. */
export function carryScenarios(
  { scenarioFiles, course }: LoadedConfig,
  parts: readonly string[],
): CarriedScenarios | undefined {
  if (scenarioFiles === undefined) return undefined;
  // The config may name the parts and rules of any of its labs.
  const labs = uniqueBy(
    scenarioFiles.filter(({ labFolder }) => labFolder),
    ({ lab }) => lab,
  );
  const needed = scenarioFiles.filter(
    (file) =>
      labs.includes(file) ||
      course.tests.some(({ id, scenario }) => scenario?.script === file.script && parts.includes(partOf(id))),
  );
  const inputs = needed.flatMap((file) => file.inputs);
  let top = dirname(inputs[0] ?? '');
  while (top !== dirname(top) && !inputs.every((input) => liesIn(top, input))) top = dirname(top);
  const placeOf = (path: string): string => `scenarios/${relative(top, path).replaceAll(sep, '/')}`;
  const hidden = needed.flatMap(({ scenarios }) => scenarios.flatMap(({ name, isHidden }) => (isHidden ? name : [])));
  return {
    files: new Map(inputs.map((path) => [placeOf(path), readFileSync(path)])),
    keys: {
      labs: labs.length === 0 ? undefined : labs.map(({ path }) => posix.dirname(placeOf(path))),
      scenarios: needed
        .filter(({ labFolder }) => !labFolder)
        .map(({ path, scenarios }) => ({ file: placeOf(path), points: scenarios[0]?.points ?? 0 })),
      hidden: hidden.length === 0 ? undefined : hidden,
    },
  };
}
