import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import type { ReportDocument } from '../../../src/report/document.ts';
import { folderWith, IDLE_RAFT, labs, raftModule, reportedRuns } from '../../cli/labs.ts';
import { realAnswers, simulatedAnswers } from '../../everyday-node/answers.ts';
import { moduleOfUses } from '../../everyday-node/uses.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { storedDigests } from '../../stored-digests.ts';

/** Path of the other version of Node, which `npm ci --prefix tests/node-24` installs, as `.ci/run` does. */
const NODE_24 = packagePath('tests', 'node-24', 'node_modules', 'node', 'bin', 'node');

test.skipIf(!existsSync(NODE_24)).each([
  ['MapReduce, Raft and the controller of shards', ['1', '2', '4A']],
  ['snapshots of a service', ['3B', '--test', 'snapshot-rpc']],
  ['a sharded service', ['4B', '--test', 'challenge-1']],
])('Node 24 gives the same digests: %s', async (_, what) => {
  const args = ['test', ...what, '--course', '2022', '--seeds', '1', '--jobs', '1', '--reporter', 'json'];
  const { exitCode, stdout, stderr } = await labs(args, { node: NODE_24 });
  expect(exitCode, stderr).toBe(0);
  const { parts } = JSON.parse(stdout) as ReportDocument;
  const names = new Map(findCourse('2022').tests.map(({ id, name }) => [id, name]));
  const there = parts.flatMap(({ tests }) => tests).map(({ id, digest }) => [names.get(id) ?? id, digest] as const);
  expect(there).not.toEqual([]);
  const stored = storedDigests();
  expect(there).toEqual(there.map(([name]) => [name, stored.get(name)]));
});

test.skipIf(!existsSync(NODE_24))('Node’s modules and the built-ins of ES2025 answer as in Node 24', async () => {
  const module = moduleOfUses({ withLanguage: true });
  expect(await simulatedAnswers(module)).toEqual(realAnswers(module, NODE_24));
});

test.skipIf(!existsSync(NODE_24) || !HAS_SANDBOX)(
  'they give one digest on both versions of Node, and in the sandbox',
  async () => {
    const saves = `answers().then((all) => { env.persister.saveState(JSON.stringify([all, crypto.randomInt(999)])); throw 'saved'; });`;
    const cwd = folderWith({
      'raft.js': raftModule(`${saves} return ${IDLE_RAFT};`, moduleOfUses({ withLanguage: true })),
    });
    const digests = new Set();
    for (const node of [process.execPath, NODE_24]) {
      for (const host of ['vm', 'process']) {
        const [run] = reportedRuns(
          await labs(['replay', '2A/initial-election@1', '--host', host, '--reporter', 'json'], { cwd, node }),
        );
        expect(run.failure.message).toContain('"saved"');
        digests.add(run.digest);
      }
    }
    expect(digests.size).toBe(1);
  },
);
