import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { known } from '../../../base/assert.ts';
import { uniqueBy } from '../../../base/group-by.ts';
import { entryCalled } from '../../../runner/submission/lab-entries.ts';
import {
  folderOf,
  type GoTarget,
  isNative,
  isPlain,
  isTestTarget,
  type LabTree,
  type OwnLabTarget,
  packageOf,
} from './go-target.ts';
import { foldersImportedFrom } from './imported-sources.ts';
import { usesSockets } from './network-use.ts';
import { goFiles } from './source-files.ts';

/** A folder of ours, and the package of the submission that it becomes or joins. It may be limited to one file. */
type Part = readonly [from: string, to: string, file?: string];

const NODE: readonly Part[] = [
  ['node', 'labsnode'],
  ['canary', 'labscanary'],
];
const SHARED: readonly Part[] = [...NODE, ['labrpc', 'labrpc'], ['labgob', 'labgob']];
const SERVICE: readonly Part[] = [...SHARED, ['persister', 'raft'], ['raft-observed', 'raft'], ['raft-types', 'raft']];
const SINCE_2025: readonly Part[] = [...SHARED, ['persister', 'tester1'], ['tester1', 'tester1']];
const ON_RAFT1: readonly Part[] = [...SINCE_2025, ['raft-observed', 'raft1'], ['raft1-types', 'raft1']];

/** For each layout of the handout, the course's packages that do not compile without parts of ours. */
const PARTS_OF_IMPORT: Readonly<Record<LabTree['raft'], Record<string, readonly Part[]>>> = {
  raft: { raft: [['persister', 'raft']] },
  raft1: { tester1: SINCE_2025, kvtest1: [...SINCE_2025, ['kvtest1', 'kvtest1']] },
};

const GO_TEST: readonly Part[] = [
  ...NODE,
  ['system', 'labsnode'],
  ['sockets', 'labssockets'],
  ['test-sockets', 'labssockets'],
  ['exec', 'labsexec'],
];

const NATIVE: readonly Part[] = [
  ['native/node', 'labsnode'],
  ['node', 'labsnode', 'hold-draws.go'],
  ['node', 'labsnode', 'locks.go'],
];

const NATIVE_PRINTS: readonly Part[] = [
  ['native/prints', 'labsnode'],
  ['prints', 'labsnode', 'prints.go'],
];

/** The probe is no lab, and has no folder. */
const PROBES: Readonly<Record<string, readonly string[]>> = {
  probe: ['programs/probe'],
  'probe-files': ['files', 'programs/probe', 'programs/probe-files'],
};

function ownParts(labTree: LabTree, entry: string): readonly string[] | undefined {
  return packageOf(labTree, entry)?.parts ?? PROBES[entry];
}

/** Does a lab's program handle system calls on files itself? Standard input is a file, too. */
export function usesFiles(target: GoTarget, entry: string): boolean {
  if (target.kind === 'own-lab') return false;
  return target.kind !== 'labs' || ownParts(target, entry)?.includes('files') === true;
}

export function partsOf(target: GoTarget, entry: string): readonly Part[] {
  const usual = usualPartsOf(target, entry);
  const parts = target.kind === 'labs' ? withImportedParts(usual, target, entry) : usual;
  if (!usesSockets(target, entry)) return parts;
  const rpcs: Part[] = parts.some(([from]) => from === 'net') ? [['real-net', 'labsnet']] : [];
  return [...parts, ['node-sockets', 'labsnode'], ['sockets', 'labssockets'], ...rpcs];
}

/** A lab may import the package of another lab, for example for its `DPrintf`. That package needs its parts, too. */
function withImportedParts(parts: readonly Part[], labTree: LabTree, entry: string): readonly Part[] {
  const folder = folderOf(labTree, entry);
  if (folder === undefined) return parts;
  const imported = foldersImportedFrom(labTree.root, folder);
  const needed = Object.entries(PARTS_OF_IMPORT[labTree.raft]).flatMap(([name, its]) =>
    imported.has(name) ? its : [],
  );
  return uniqueBy([...parts, ...needed], (part) => part.join(' '));
}

/** The further parts of a program with added prints. */
export function partsOfPrints(target: GoTarget): readonly Part[] {
  return isNative(target) ? NATIVE_PRINTS : [['prints', 'labsnode']];
}

function usualPartsOf(target: GoTarget, entry: string): readonly Part[] {
  if (isPlain(target)) return [];
  if (isTestTarget(target)) return target.machine === 'native' ? NATIVE : GO_TEST;
  if (target.kind === 'standalone') return [...NODE, ['maelstrom', 'labsnode'], ['programs/maelstrom', target.main]];
  if (target.kind === 'own-lab') return partsOfOwnLab(target);
  // Our other folders join the package of their own name.
  const joins = { files: 'labsfiles', net: 'labsnet', persister: 'raft', rsm: 'kvraft1/rsm' };
  const packages = new Map(Object.entries(joins)).set('shardctrler', target.controller);
  const own = known(ownParts(target, entry), `program for '${entry}'`).map(
    (from): Part => [from, from.startsWith('programs/') ? 'labsmain' : (packages.get(from) ?? from)],
  );
  return [...testerOf(target, entry), ...own, ...(entry === 'shardkv1' ? configurationOf(target.root) : [])];
}

/** The packages of the labs below need the same parts as in their own programs. */
function partsOfOwnLab({ below, makersOnRaft }: OwnLabTarget): readonly Part[] {
  const own: Part[] = [...SHARED, ['lab', 'lab'], ['programs/own-lab', 'labsmain']];
  if (below === undefined) return own;
  const { labTree, labs } = below;
  const ofLabs = labs.flatMap((name) => usualPartsOf(labTree, name)).filter(([, to]) => to !== 'labsmain');
  return uniqueBy([...own, ...ofLabs, ...(makersOnRaft ? aboveRaft(labTree) : [])], (part) => part.join(' '));
}

function aboveRaft({ raft }: LabTree): readonly Part[] {
  return raft === 'raft' ? SERVICE : ON_RAFT1;
}

/** The parts that take the place of the handout's tester. */
function testerOf(labTree: LabTree, name: string): readonly Part[] {
  const entry = entryCalled(name);
  if (entry?.observesRaft) return aboveRaft(labTree);
  return labTree.raft === 'raft' || !entry || entry.isOnOneMachine ? SHARED : SINCE_2025;
}

/** The parts of the service that keeps the configuration of shard groups. A replicated one is there if the controller may use it. */
function configurationOf(root: string): readonly Part[] {
  const folder = join(root, 'shardkv1', 'shardctrler');
  const isReplicated = goFiles(folder).some((file) => /\/kvraft1"/.test(readFileSync(join(folder, file), 'utf8')));
  return [[`programs/configuration-${isReplicated ? 'kvraft' : 'kvsrv'}`, 'labsmain']];
}
