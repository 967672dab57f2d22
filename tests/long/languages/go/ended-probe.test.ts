import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { treeOf } from '../../../../src/base/sandbox/process-tree.ts';
import { whyNoNativeMachine } from '../../../../src/languages/go/build/go-test/machines.ts';
import { orNothing } from '../../../../src/runner/submission/or-nothing.ts';
import { folderWith, startLabs } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import { hasRedis, startRedis } from '../../../redis.ts';

/** Empty for a process that has ended. */
const commandOf = (pid: number) => orNothing(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8')) ?? '';

test.skipIf(!hasGo() || !hasRedis() || whyNoNativeMachine())(
  'a worker that is ended while Go compiles its probe leaves no process and no folder',
  async ({ onTestFinished }) => {
    const { redis, queue } = await startRedis(folderWith({}));
    onTestFinished(() => void redis.kill());
    const env = { TMPDIR: folderWith({}), XDG_CACHE_HOME: folderWith({}), GOCACHE: folderWith({}) };
    const worker = startLabs(['worker', ...queue], { env });
    onTestFinished(() => void worker.kill());
    const processes = () => treeOf(Number(worker.pid));
    await expect.poll(() => processes().map(commandOf).join()).toContain('/compile\0-o');
    const started = processes();
    worker.kill('SIGTERM');
    await once(worker, 'exit');
    await expect.poll(() => [...started.map(commandOf).filter(Boolean), ...readdirSync(env.TMPDIR)]).toEqual([]);
    // Go has not simply finished the library, which has several times as many entries.
    expect(
      readdirSync(env.GOCACHE, { recursive: true }).filter((name) => /-a$/.test(String(name))).length,
    ).toBeLessThan(60);
  },
);
