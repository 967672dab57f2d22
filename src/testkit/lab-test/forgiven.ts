import { shownLine } from '../../base/shown-text.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { noSharedVariables, originalHandout } from '../contract/all-labs.ts';
import { placeOf } from './explain-end.ts';
import { naming } from './failure.ts';
import type { Finding } from './test-run.ts';

/** Limits for a program that sends notices without end. */
const [FINDINGS_MAX, PARTS_MAX, NOTICE_CHARS_MAX] = [5, 2_000, 600];

/** The writes to one field, element or entry of a package variable. */
interface Writes {
  first: SimNode;
  other?: SimNode;
  /** The hash of the first value. */
  hash: string;
  hasVaried: boolean;
}

type Words = Pick<Finding, 'rule' | 'property' | 'statement' | 'message' | 'expected' | 'actual' | 'hint'>;

/**
 * Collects what works in the simulation, but not with the course's tester. The notices come from `src/languages/go/guest/node`.
 *
 * @returns the list that gets the findings.
 */
export function watchForgiven(world: World): Finding[] {
  const findings: Finding[] = [];
  const allWrites = new Map<string, Writes>();

  function add(key: string, what: string, place: string, words: Words): void {
    if (findings.length >= FINDINGS_MAX || findings.some((finding) => finding.key === key)) return;
    const stack = place === '' ? '' : `    at ${what} (${place})`;
    findings.push({ ...words, kind: 'safety', reason: 'forgiven', key, ...placeOf(world), stack });
  }

  function onNotice(node: SimNode, text: string): void {
    const fields = text.slice(0, NOTICE_CHARS_MAX).split('\t');
    const [kind, place = '', name = '', detail = '', hash = ''] = fields.map((field) => shownLine(field));
    if (kind === 'change') add(`changed ${name} ${detail}`, 'this line', place, changedFile(name, detail));
    if (kind !== 'variable') return;
    const part = `${place} ${name} ${detail}`;
    const writes = allWrites.get(part) ?? { first: node, hash, hasVaried: false };
    if (allWrites.size < PARTS_MAX) allWrites.set(part, writes);
    if (node !== writes.first) writes.other ??= node;
    // It does no harm if all servers write one and the same value.
    writes.hasVaried ||= hash !== writes.hash;
    if (writes.other === undefined || !writes.hasVaried) return;
    add(`shared ${place} ${name}`, `the variable ${name}`, place, sharedVariable(name, writes.first, writes.other));
  }

  world.observers.add({ onNotice });
  return findings;
}

function sharedVariable(name: string, first: SimNode, other: SimNode): Words {
  return {
    ...naming(noSharedVariables),
    message: `several servers write the package variable ${name}`,
    expected: 'each server keeps its state in its own struct',
    actual: `${first.spec.name} and ${other.spec.name} have both changed ${name}`,
    hint: `here each server has its own ${name}, but the course’s tester runs all servers in one process, where they overwrite each other’s values: make it a field of the server`,
  };
}

function changedFile(file: string, change: string): Words {
  return {
    ...naming(originalHandout),
    message: `your code differs from the handout’s ${file}: ${change}`,
    expected: `the code works with the original ${file}`,
    actual: change,
    hint: `the course grades with its own ${file}, so code that needs this change fails there`,
  };
}
