import { known } from '../../base/assert.ts';
import { Contract, type Rule } from '../../contract/contract.ts';
import { NETWORK } from '../../contract/network.ts';
import { linearizability } from '../../contract/services.ts';
import type { LabRule } from '../../sdk/lab.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';
import type { OUR_RULES } from './definition.ts';

/** The name of the one program that runs every node of a lecturer's lab. */
export const PROGRAM = 'labNode';

const RULES: Record<(typeof OUR_RULES)[number], LabRule<unknown>> = {
  'tests-pass': { sentence: 'the assertions of the lab’s tests hold' },
  'every-call-returns': {
    kind: 'liveness',
    sentence: 'a call that a test waits for returns in time',
    hint: 'a lost request or reply is not retried; a node waits for one that is down',
  },
  linearizability: { sentence: linearizability.sentence },
};

export function entryOf({ name, nodes, clerk, stubs }: DeclaredLab): LabEntry {
  const exports = [...new Set([...Object.values(nodes), ...(clerk ? [clerk] : [])].map(({ make }) => make))];
  return { name, exports, stubs, programs: { [PROGRAM]: { module: 'lab-node', factory: 'labNodeProgram' } } };
}

export function contractOf(lab: DeclaredLab): Contract {
  const contract = new Contract(lab.name, lab.title, [NETWORK]);
  const all: NonNullable<DeclaredLab['rules']> = { ...RULES, ...lab.rules };
  for (const [id, { sentence, kind = 'safety', isMinor, hint }] of Object.entries(all)) {
    const facts = { ...(isMinor && { isMinor }), ...(hint !== undefined && { hint }) };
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
