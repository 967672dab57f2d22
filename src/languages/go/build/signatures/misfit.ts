import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Misfit } from '../../../handouts.ts';
import type { LabTree } from '../go-target.ts';
import { readDeclarations } from './declarations.ts';
import { type Difference, differencesIn } from './differences.ts';
import { calledPackages } from './tester-calls.ts';

/** Compares the functions of a lab's program with those of MIT's handouts. Undefined if the ports fit. */
export function misfitOf(labTree: LabTree, lab: string): Misfit | undefined {
  const packages = calledPackages(labTree, lab);
  if (packages.some(({ folder }) => basename(folder) === 'raft1') && predatesRaftapi(labTree))
    return { text: 'ApplyMsg is in raft1 and not in raftapi', getsZeros: false };
  // Only the student's own code calls the Raft below a service.
  const called = packages.filter(({ folder }) => lab === 'raft' || basename(folder) !== labTree.raft);
  const misfits = differencesIn(called).flatMap((difference) => misfitIn(difference) ?? []);
  return misfits.find(({ getsZeros }) => !getsZeros) ?? misfits[0];
}

/** True for the first handouts of 2025. A later one that has merely lost the package gets the compiler's error. */
function predatesRaftapi({ root }: LabTree): boolean {
  return !existsSync(join(root, 'raftapi')) && readDeclarations(join(root, 'raft1')).structs.has('ApplyMsg');
}

function misfitIn({ folder, expected, found, part }: Difference): Misfit | undefined {
  const name = `${basename(folder)}.${expected.name}`;
  const isServer = ({ parameters }: Difference['expected']) => parameters.includes('*Persister');
  // `src/languages/go/guest/prepare/constructor.go` finds a constructor under another name, too.
  const renamed = () =>
    readDeclarations(folder).functions.find(
      (each) => each.receiver === '' && /^[A-Z]/.test(each.name) && isServer(each),
    );
  if (found === undefined && !isServer(expected)) return undefined;
  const given = (found ?? renamed())?.parameters.filter((type) => isNeeded(type));
  const isRaft = expected.name === 'Make';
  if (given === undefined) return isRaft ? { text: `there is no ${name}`, getsZeros: false } : undefined;
  const { length } = expected.parameters.filter(isNeeded);
  // A constructor may return an interface, and Raft's may take a channel of one direction.
  const isOther = isRaft
    ? given.length < length
    : part === 'parameters' || (part === 'results' && expected.receiver !== '');
  if (isOther) return { text: `${name} differs from MIT’s`, getsZeros: false };
  if (given.length <= length) return undefined;
  const areAtEnd = given[length - 1]?.replace('<-', '') === expected.parameters.at(-1);
  return {
    text: `${name} has more parameters than MIT’s`,
    getsZeros: expected.receiver === '' && (areAtEnd || !isRaft),
  };
}

/** False for a parameter that may get nothing, and for the one that only the tester of 2026 passes. */
function isNeeded(type: string): boolean {
  return !type.startsWith('...') && type !== '*TesterClnt';
}
