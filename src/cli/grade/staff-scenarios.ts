import { LabsError } from '../../base/errors.ts';
import { shownPath } from '../../base/shown-path.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { addScenarios, withScenarioTests } from '../../plan/scenarios/add-scenarios.ts';
import { submittedIn } from '../../plan/scenarios/origins.ts';
import type { ScenarioFile } from '../../testkit/lab-test/user-scenario.ts';

interface Grading {
  /** The scenarios of the run that goes on. They stay unless the config has the key. */
  saved?: readonly ScenarioFile[] | undefined;
  /** The places of the students' files. */
  submissions?: readonly string[] | undefined;
}

/** The config with the scenarios that it names. @throws LabsError if a student could have written one of them. */
export function withStaffScenarios(config: LoadedConfig, { saved, submissions = [] }: Grading = {}): LoadedConfig {
  if (config.scenarios === undefined) return saved === undefined ? config : withScenarioTests(config, saved);
  const added = addScenarios(config, { origins: submittedIn(submissions) });
  refuseSubmitted(added);
  return added;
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
  const { tests } = withStaffScenarios(config, { saved }).course;
  const today = tests.flatMap(({ scenario }) => scenario ?? []);
  const warnings = [...config.warnings];
  const files = today.map(({ script, ...declared }): ScenarioFile => {
    const file = saved.find(({ scenarios }) => scenarios.some(({ name }) => name === declared.name));
    const kept = file?.scenarios.find(({ name }) => name === declared.name);
    if (file === undefined || kept === undefined) return { script, scenarios: [declared] };
    if (file.script.digest !== script.digest)
      warnings.push(
        `the scenario ${kept.name} has changed, but the run keeps its own copy; to grade everybody with the new one, leave out --recount, --only, --students and --where`,
      );
    return { script: file.script, scenarios: [{ ...declared, options: kept.options, at: kept.at }] };
  });
  return files.length === 0 ? config : withScenarioTests({ ...config, warnings }, files);
}
