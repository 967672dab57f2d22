import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { remembered } from '../remembered.ts';
import { killEach, processesOfUser } from './process-tree.ts';
import { limitOptions, type ProgramLimits } from './sandbox.ts';

/** Few accounts have such ids, and a container that maps only 65,536 ids still has them. */
const FIRST_ID = randomInt(40_000, 59_000);
/** Threads and processes together, as in bubblewrap. */
const TASKS_MAX = 4_096;
const KILL_ROUNDS_MAX = 200;
const KILL_PAUSE_MS = 10;

const taken = new Set<number>();
const hasAccount = remembered((id: number) =>
  ['passwd', 'group'].some((table) => spawnSync('getent', [table, String(id)]).status === 0),
);

/**
 * A user without an account or any rights, who runs one native test where bubblewrap does not work. Only root can become one.
 * Tests that follow each other get the same id, so that each can replace the other's files in `/tmp`.
 */
export class RunUser {
  /** Options for `spawn`, which then also drops all other groups. */
  readonly ids: { uid: number; gid: number };

  constructor() {
    let id = FIRST_ID;
    while (taken.has(id) || hasAccount(id) || processesOfUser(id).length > 0) id++;
    taken.add(id);
    this.ids = { uid: id, gid: id };
  }

  /** This includes daemons, which have left the tree of the first process. */
  processes(): number[] {
    return processesOfUser(this.ids.uid);
  }

  /** Tells whether the user can read, change or enter a path. @throws if nobody can become this user. */
  canReach(path: string): boolean {
    const script = 'test -r "$0" || test -w "$0" || test -x "$0"';
    const { error, status } = spawnSync('/bin/sh', ['-c', script, path], { ...this.ids, env: {} });
    if (error !== undefined) throw error;
    return status !== 1;
  }

  /** Limits one of the user's processes, and its later children. Returns the reason if that fails. */
  limit(pid: number, limits: ProgramLimits): string | undefined {
    const args = [`--pid=${pid}`, `--nproc=${TASKS_MAX}`, ...limitOptions(limits)];
    // Root in a container usually lacks the right to limit another user's process.
    const { error, status, stderr } = spawnSync('prlimit', args, { ...this.ids, env: { PATH: process.env.PATH } });
    return status === 0 ? undefined : (error?.message ?? String(stderr).trim());
  }

  /** Kills the user's processes. If some keep appearing, the id is never used again. */
  async release(): Promise<void> {
    for (let round = 0; round < KILL_ROUNDS_MAX; round++) {
      const left = this.processes();
      if (left.length === 0) {
        taken.delete(this.ids.uid);
        return;
      }
      killEach(left);
      await setTimeout(KILL_PAUSE_MS);
    }
  }
}
