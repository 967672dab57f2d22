import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { type TaskGroup, WorkerPool } from '../../../../src/runner/execution/worker-pool.ts';

/** Groups whose workers note what happens to them. A task takes as many turns of the event loop as its number says. */
function recorded(tasks: Readonly<Record<string, readonly number[]>>) {
  const events: string[] = [];
  const groups = Object.entries(tasks).map(([name, turns]): TaskGroup<number, string> => {
    let workers = 0;
    const startWorker = () => {
      const worker = `${name}${++workers}`;
      let isClosed = false;
      return {
        async run(task: number) {
          events.push(`${worker} begins ${task}`);
          for (let passed = 0; passed < task && !isClosed; passed++) await turn();
          if (task === 0) throw new Error(`${worker} is broken`);
          return `${worker} ${isClosed ? 'was ended in' : 'did'} ${task}`;
        },
        close: () => {
          isClosed = true;
        },
      };
    };
    return { tasks: [...turns], startWorker };
  });
  return { events, groups };
}

describe('a pool of workers', () => {
  it('takes the groups in turns, and helps where most is left when no other group is', async () => {
    const { events, groups } = recorded({ a: [1], b: [9, 9, 9], c: [9, 9, 9, 9, 9] });
    await new WorkerPool(2).run(groups, () => {});
    expect(events).toEqual([
      'a1 begins 1',
      'b1 begins 9',
      'c1 begins 9',
      'b1 begins 9',
      'c1 begins 9',
      'b1 begins 9',
      'c1 begins 9',
      'c2 begins 9',
      'c1 begins 9',
    ]);
  });

  it('ends the tasks that run when it is closed, and reports none of them', async () => {
    const { events, groups } = recorded({ a: [1, 1_000_000, 1], b: [1_000_000] });
    const pool = new WorkerPool(2);
    const reported: string[] = [];
    await pool.run(groups, (_, result) => {
      reported.push(result);
      setImmediate(() => pool.close());
    });
    expect(reported).toEqual(['a1 did 1']);
    expect(events).toEqual(['a1 begins 1', 'b1 begins 1000000', 'a1 begins 1000000']);
    await pool.run(recorded({ a: [1] }).groups, () => expect.unreachable('a closed pool runs nothing'));
  });

  it('ends everything at the first error, and throws that one', async () => {
    const { groups } = recorded({ a: [1_000_000], b: [1, 0] });
    await expect(new WorkerPool(2).run(groups, () => {})).rejects.toThrow('b1 is broken');
    const { groups: others } = recorded({ a: [1_000_000], b: [1] });
    const fullDisk = () => Promise.reject(new Error('the disk is full'));
    await expect(new WorkerPool(2).run(others, fullDisk)).rejects.toThrow('the disk is full');
  });

  it('begins no task that has been taken out of its list, and lets those that run come to their end', async () => {
    const { groups } = recorded({ a: [1, 5, 1, 1] });
    const reported: string[] = [];
    await new WorkerPool(2).run(groups, (_, result) => {
      reported.push(result);
      for (const { tasks } of groups) tasks.length = 0;
    });
    expect(reported).toEqual(['a1 did 1', 'a2 did 5']);
  });
});
