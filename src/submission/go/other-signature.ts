import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { packageWord } from './go-test/package-word.ts';
import { goFiles } from './overlay.ts';

const ENDS = 'servers []*labrpc.ClientEnd';

/** Folder of a package → the function that makes its server in the hand-outs that `labs test` knows. */
const CONSTRUCTORS: Readonly<Record<string, string>> = {
  raft: 'Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg)',
  raft1: 'Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg)',
  kvraft: `StartKVServer(${ENDS}, me int, persister *raft.Persister, maxraftstate int)`,
  kvraft1: `StartKVServer(${ENDS}, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int)`,
  rsm: `MakeRSM(${ENDS}, me int, persister *tester.Persister, maxraftstate int, sm StateMachine)`,
  shardctrler: `StartServer(${ENDS}, me int, persister *raft.Persister)`,
  shardkv: `StartServer(${ENDS}, me int, persister *raft.Persister, maxraftstate int, gid int, ctrlers []*labrpc.ClientEnd, make_end func(string) *labrpc.ClientEnd)`,
  shardgrp: `StartServerShardGrp(${ENDS}, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int)`,
};

/** The hand-outs that `labs test` has tests for, in words. */
export const KNOWN_HAND_OUTS = 'MIT’s handouts of 2020 to 2026';

/**
 * The error for code that compiles by itself, but not with our part of the tester. The student may have changed the
 * hand-out, or may have another one, so the message blames nobody.
 *
 * @param folders that of the lab's package, then those of the packages below it, such as Raft.
 * @param errors of the compiler. They are about files that the student cannot see, so a signature takes their place.
 */
export function otherSignature(folders: readonly [string, ...string[]], errors: readonly string[]): LabsError {
  const [own] = folders;
  const [differing = own, ...signatures] =
    folders.map((folder) => [folder, ...difference(folder, errors)]).find((lines) => lines.length > 1) ?? [];
  const details = (signatures.length > 0 ? signatures : errors).map((line) => `\n  ${line}`).join('');
  return new LabsError(
    'missing-function',
    `the package '${basename(differing)}' differs from ${KNOWN_HAND_OUTS}:${details}`,
    {
      hint: `if your handout is newer than labs, or from another course, run its own tests: \`labs go test ${packageWord(own)}\`. If you have changed a name, a parameter or a result yourself, change it back`,
    },
  );
}

/** The expected and the found constructor of a package; empty unless that is the reason for the errors. */
function difference(folder: string, errors: readonly string[]): string[] {
  const expected = CONSTRUCTORS[basename(folder)];
  if (expected === undefined) return [];
  const name = expected.slice(0, expected.indexOf('('));
  const text = goFiles(folder).map((file) => readFileSync(join(folder, file), 'utf8'));
  const [, found] = new RegExp(`^func (${name}\\([^]*?) *\\{\\s*(//.*)?$`, 'm').exec(text.join('\n')) ?? [];
  const parameters = (signature: string) => signature.replace(/,\s*\)/, ')').split(',').length;
  const isNamed = errors.some((error) => new RegExp(`\\b(Labs)?${name}\\b`).test(error));
  if (found !== undefined && !isNamed && parameters(found) === parameters(expected)) return [];
  return [
    `expected  func ${expected}`,
    `found     ${found === undefined ? `no function ${name}` : `func ${found.replaceAll(/\s+/g, ' ')}`}`,
  ];
}
