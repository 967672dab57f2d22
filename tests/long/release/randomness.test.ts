import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { World } from '../../../src/harness/world.ts';
import { findLabTree, type LabTree } from '../../../src/languages/go/build/go-target.ts';
import { loadGo } from '../../../src/languages/go/build/load-go.ts';
import { GoHost } from '../../../src/languages/go/wasm/go-host.ts';
import { readBundle } from '../../../src/runner/submission/read-bundle.ts';
import { changedReference, resultIn } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

const SERVERS = [0, 1, 2];

/** A server, a way to draw, and what it drew there. */
interface Drawn {
  source: string;
  numbers: string[];
}

/** Lets three servers draw numbers at the same moment, in every way that a program may. */
async function drawnBy(language: string): Promise<Drawn[]> {
  const folder = mkdtempSync(join(tmpdir(), 'labs-go-'));
  cpSync(join(import.meta.dirname, '../../go/habits'), folder, { recursive: true });
  const moduleFile = join(folder, 'go.mod');
  writeFileSync(moduleFile, readFileSync(moduleFile, 'utf8').replace(/^go .*/m, `go ${language}`));
  const host = new GoHost(readBundle(await loadGo(findLabTree(folder) as LabTree, 'raft')));
  const drawn: Drawn[] = [];
  const onLog = ({ node, text }: { node: string; text: string }) => {
    const [, way, numbers = ''] = /^(.*) \[(.*)\]$/.exec(text) ?? [];
    drawn.push({ source: `${node}: ${way}`, numbers: numbers.split(' ') });
  };
  const world = new World({ seed: 1, host, onLog });
  const servers = SERVERS.map((me) =>
    world.addNode({ name: `server ${me}`, program: 'raft', options: { peers: SERVERS, me, awaitApply: false } }),
  );
  for (const server of servers) world.boot(server);
  await world.run(async () => {
    await world.sleep(10);
    for (const server of servers) void world.call(server, 'start', ['draw in every way']);
    await world.sleep(100);
  });
  host.close();
  return drawn;
}

describe.skipIf(!hasGo())('each server has random numbers of its own, however its program draws them', () => {
  test.each(['1.19', '1.22', '1.24', '1.27'])('in a module of Go %s', async (language) => {
    const drawn = await drawnBy(language);
    expect(drawn).toHaveLength(SERVERS.length * 8);
    const owners = new Map<string, string>();
    const shared = new Set<string>();
    for (const { source, numbers } of drawn) {
      for (const number of numbers) {
        const owner = owners.get(number) ?? source;
        if (owner !== source) shared.add(`${owner} and ${source}`);
        owners.set(number, source);
      }
    }
    expect([...shared]).toEqual([]);
  });
});

test.skipIf(!hasGo())(
  'a select chooses the same cases when the run notes places in the code, as labs explain does',
  async () => {
    const src = changedReference({
      'raft/election.go': ['return electionTimeoutMin +', 'return chosen() + electionTimeoutMin +'],
      'raft/chosen.go': `package raft

import "time"

func chosen() time.Duration {
	ready := make(chan bool)
	close(ready)
	select {
	case <-ready:
		return 0
	case <-ready:
		return 9 * time.Millisecond
	}
}
`,
    });
    expect((await resultIn(src, ['raft/election/many-elections', '--check-determinism'])).failure).toBeNull();
  },
);
