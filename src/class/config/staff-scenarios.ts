import { LabsError } from '../../base/errors.ts';
import { shownPath } from '../../base/paths.ts';
import { addScenarios, withScenarioTests } from '../../round/plan/scenarios/add-scenarios.ts';
import { submittedIn } from '../../round/plan/scenarios/origins.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { scenarioTest } from '../../scenarios/with-scenarios.ts';
import type { ScenarioFile } from '../../testkit/lab-test/user-scenario.ts';

interface Grading {
  /** The scenarios of the run that goes on. They stay unless the config has the key. */
  saved?: readonly ScenarioFile[] | undefined;
  /** The places of the students' files. */
  submissions?: readonly string[] | undefined;
}

/** The config with the scenarios that it names. @throws LabsError if a student could have written one of them. */
export function withStaffScenarios(config: LoadedConfig, { saved, submissions = [] }: Grading = {}): LoadedConfig {
  const added = addScenarios(config, { origins: submittedIn(submissions) });
  refuseSubmitted(added);
  return config.scenarios === undefined && saved !== undefined ? withSavedScenarios(added, saved) : added;
}

/** A run's labs are left out, because a config is loaded with its labs. */
export function withSavedScenarios(config: LoadedConfig, saved: readonly ScenarioFile[]): LoadedConfig {
  return withScenarioTests(
    config,
    saved.filter(({ lab }) => !lab),
  );
}

/** Grading without a scenario of the config would give wrong totals. */
export function refuseSubmitted({ submittedScenarios: [file] = [] }: LoadedConfig): void {
  if (file === undefined) return;
  throw new LabsError('untrusted-scenario', `${shownPath(file)} or its config lies among the submitted files`, {
    hint: 'a submission’s scenarios never count: keep yours and the config in another folder, and name it with --config',
  });
}

/** The same for a regrade that keeps results. These hold only for the run's own code, so the config changes only points and hiding. */
export function withKeptScenarios(config: LoadedConfig, saved: readonly ScenarioFile[] = []): LoadedConfig {
  const today = withStaffScenarios(config, { saved });
  const changed = new Set<string>();
  const tests = today.course.tests.map((test) => {
    const file = saved.find(({ scenarios }) => scenarios.some(({ name }) => name === test.name));
    const kept = file?.scenarios.find(({ name }) => name === test.name);
    if (test.scenario === undefined || file === undefined || kept === undefined) return test;
    const { script, lab } = file;
    if (script.digest !== test.scenario.script.digest) changed.add(lab ? `lab ${lab.name}` : `scenario ${kept.name}`);
    const { title, scenario } = scenarioTest({ ...test.scenario, script, lab, options: kept.options, at: kept.at });
    return { ...test, title, ...(scenario && { scenario }) };
  });
  const warnings = [...changed].map(
    (what) =>
      `the ${what} has changed, but the run keeps its own copy; to grade everybody with the new one, leave out --recount, --only, --students and --where`,
  );
  return { ...today, course: { ...today.course, tests }, warnings: [...today.warnings, ...warnings] };
}
