import { readFileSync } from 'node:fs';
import { dirname, join, posix, relative, sep } from 'node:path';
import { uniqueBy } from '../../base/group-by.ts';
import { liesIn } from '../../round/plan/scenarios/origins.ts';
import { SOLVED_MARK, solvedMark } from '../../round/plan/scenarios/solved-mark.ts';
import type { LoadedConfig, LoadedScenarios } from '../../runner/config/load-config.ts';
import type { Config } from '../../runner/config/schema.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';

interface CarriedScenarios {
  /** By their paths from the autograder's config. */
  files: Map<string, Buffer>;
  /** The keys that this config needs for them. */
  keys: Pick<Config, 'scenarios' | 'labs' | 'hidden'>;
}

/** The files with the tests of some parts, and every `lab.ts`, because the config may name the parts and rules of any lab. */
export function filesToCarry(
  { scenarioFiles = [], course }: LoadedConfig,
  parts: readonly string[],
): LoadedScenarios[] {
  const labs = mainFilesAmong(scenarioFiles);
  return scenarioFiles.filter(
    (file) =>
      labs.includes(file) ||
      course.tests.some(({ id, scenario }) => scenario?.script === file.script && parts.includes(partOf(id))),
  );
}

function mainFilesAmong(files: readonly LoadedScenarios[]): LoadedScenarios[] {
  return uniqueBy(
    files.filter(({ labFolder }) => labFolder),
    ({ lab }) => lab,
  );
}

/** Those files, with their imports and stubs. Undefined if the config names none. */
export function carryScenarios(config: LoadedConfig, parts: readonly string[]): CarriedScenarios | undefined {
  if (config.scenarioFiles === undefined) return undefined;
  const needed = filesToCarry(config, parts);
  const labs = mainFilesAmong(needed);
  const inputs = needed.flatMap((file) => file.inputs);
  let top = dirname(inputs[0] ?? '');
  while (top !== dirname(top) && !inputs.every((input) => liesIn(top, input))) top = dirname(top);
  const placeOf = (path: string): string => `scenarios/${relative(top, path).replaceAll(sep, '/')}`;
  const hidden = needed.flatMap(({ scenarios }) => scenarios.flatMap(({ name, isHidden }) => (isHidden ? name : [])));
  const marks = labs.flatMap(({ path, labFolder }) => {
    const mark = solvedMark(needed.filter((file) => file.labFolder === labFolder));
    return mark === undefined ? [] : [[placeOf(join(dirname(path), SOLVED_MARK)), Buffer.from(mark)] as const];
  });
  return {
    files: new Map([...inputs.map((path) => [placeOf(path), readFileSync(path)] as const), ...marks]),
    keys: {
      labs: labs.length === 0 ? undefined : labs.map(({ path }) => posix.dirname(placeOf(path))),
      scenarios: needed
        .filter(({ labFolder }) => !labFolder)
        .map(({ path, scenarios }) => ({ file: placeOf(path), points: scenarios[0]?.points ?? 0 })),
      hidden: hidden.length === 0 ? undefined : hidden,
    },
  };
}
