import { known } from '../../base/assert.ts';
import { Contract, type Rule } from '../../base/contract.ts';
import { groupsOf } from '../../base/group-by.ts';
import type { LabRecord } from '../../labs/lab-record.ts';
import type { LabRule } from '../../sdk/lab.ts';
import { NETWORK } from '../../testkit/contract/network.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { isHidden } from '../../testkit/lab-test/lab-test.ts';
import type { DeclaredLab, ScenarioFile } from '../../testkit/lab-test/user-scenario.ts';
import { RAFT } from '../../testkit/raft/contract.ts';
import { scriptedTest } from '../scripted-test.ts';
import { addedTests, type OUR_RULES } from './definition.ts';
import { searchOf } from './search-test.ts';
import { modelRules } from './specified-rules.ts';

/** The name of the one program that runs every node of a lecturer's lab. */
export const PROGRAM = 'labNode';

const RULES: Record<(typeof OUR_RULES)[number], LabRule<unknown>> = {
  'tests-pass': { sentence: 'the assertions of the lab’s tests hold' },
  'every-call-returns': {
    kind: 'liveness',
    sentence: 'a call that a test waits for returns in time',
    hint: 'a lost request or reply is not retried; a node waits for one that is down',
  },
  'complete-values': { sentence: 'a result or a state has every field that the lab reads, with the right type' },
};

/** The number of seeds in a part that names none. */
const USUAL_SEEDS = 3;

/** The record of a lab, with the tests of these files. A test without points is a scenario, and no part of the lab. */
export function labRecord(lab: DeclaredLab, files: readonly ScenarioFile[] = []): LabRecord {
  const entry = entryOf(lab);
  const all = files
    .flatMap(({ script, scenarios }) => scenarios.map((each) => ({ ...each, script, lab })))
    .filter(({ points }) => points !== undefined)
    .map((each) =>
      scriptedTest('declared', each, {
        entry,
        property: ruleOf(lab, each.options.budgetRule ?? each.options.rule),
        alsoAbout: [ruleOf(lab, each.options.rule)],
      }),
    );
  const parts = Object.entries(lab.parts).map(([id, { title, seeds = USUAL_SEEDS }]) => ({
    name: `${lab.name}/${id}`,
    title,
    seeds,
  }));
  const searches = all
    .filter((test) => addedTests(lab).some(({ name }) => name === test.name && name.endsWith('/random-faults')))
    .filter((test) => !isHidden(test))
    .map(searchOf)
    // A lecturer's own test may have that name.
    .filter(({ name }) => !all.some((test) => test.name === name));
  return { entries: [entry], contract: contractOf(lab), parts, tests: [{ all }], searches };
}

/** The records of the labs that these files declare. */
export function labRecordsIn(files: readonly ScenarioFile[]): LabRecord[] {
  return groupsOf(files, ({ lab }) => lab?.name).flatMap((own) => (own[0].lab ? labRecord(own[0].lab, own) : []));
}

export function entryOf({
  name,
  languages = ['typescript'],
  buildsOn = [],
  nodes,
  clerk,
  stubs,
}: DeclaredLab): LabEntry {
  const makers = groupsOf([...Object.values(nodes), ...(clerk ? [clerk] : [])], ({ make }) => make).map(
    (programs) => [programs[0].make, [...new Set(programs.flatMap(({ methods = [] }) => methods))]] as const,
  );
  const makersOnRaft = Object.values(nodes).flatMap(({ make, runsRaft }) => (runsRaft ? make : []));
  return {
    name,
    exports: makers.map(([make]) => make),
    languages,
    makers: Object.fromEntries(makers),
    ...(makersOnRaft.length > 0 && { makersOnRaft, observesRaft: true }),
    ...(buildsOn.length > 0 && { companions: buildsOn.map((each) => ({ name: each, exports: [], programs: {} })) }),
    // Each node is a process, which nobody asks to stop.
    testerYear: 2026,
    programs: { [PROGRAM]: { module: 'lab-node', factory: 'labNodeProgram' } },
    stubs,
    assignment: 'instructions',
    lacksReference: true,
  };
}

function contractOf(lab: DeclaredLab): Contract {
  const isOnRaft = Object.values(lab.nodes).some(({ runsRaft }) => runsRaft);
  const contract = new Contract(lab.name, lab.title, isOnRaft ? [NETWORK, RAFT] : [NETWORK]);
  const all: NonNullable<DeclaredLab['rules']> = { ...RULES, ...modelRules(lab), ...lab.rules };
  for (const [id, { sentence, kind = 'safety', isMinor, hint }] of Object.entries(all)) {
    const facts = {
      ...(isMinor && { isMinor }),
      ...(hint !== undefined && (lab.rules?.[id] ? { courseHint: hint } : { hint })),
    };
    contract.rule(id, { kind, sentence, course: lab.title, ...facts });
  }
  return contract;
}

/** @param id as the lab has it, without the lab's name. */
export function ruleOf(lab: DeclaredLab, id: string = 'tests-pass'): Rule {
  return known(
    contractOf(lab).rules.find((rule) => rule.id === `${lab.name}.${id}`),
    `rule ${id}`,
  );
}
