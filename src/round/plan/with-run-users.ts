import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { printNotes } from '../../base/print-notes.ts';
import { RunUser } from '../../base/sandbox/run-user.ts';
import type { Sandbox } from '../../base/sandbox/sandbox.ts';
import { HANDOUTS } from '../../languages/list.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { writableFolder } from '../../runner/submission/cache.ts';
import type { PlannedReports } from './plan-reports.ts';

/** With the value 1, a test could read and change its own memory through `/proc`, although its binary is unreadable. */
const DUMPABLE = '/proc/sys/fs/suid_dumpable';

/**
 * Lets native tests run as unprivileged users if the sandbox lacks bubblewrap. Only the permissions of files protect the staff's
 * then, so such a user tries them first.
 *
 * @throws LabsError if that would not confine the tests.
 */
export async function withRunUsers(
  sandbox: Sandbox,
  config: LoadedConfig,
  { files, metadataPath }: PlannedReports,
): Promise<Sandbox> {
  if (sandbox.hasBubblewrap || !config.course.tests.some(({ entry }) => entry.machine === 'native')) return sandbox;
  if (process.getuid?.() !== 0) throw refusal('labs does not run as root', 'run it as root in a disposable container');
  if (!sandbox.hasLimits) throw refusal('prlimit does not work', 'install util-linux');
  if (existsSync(DUMPABLE) && readFileSync(DUMPABLE, 'utf8').trim() === '1')
    throw refusal(`${DUMPABLE} is 1`, 'set it to 0');
  const results = files.map(({ path }) => dirname(path));
  // The cache has the compiled tests.
  const secrets = [config.handout?.folder, config.path, metadataPath, writableFolder()];
  await tryPermissions([...secrets, ...results].flatMap((path) => (path === undefined ? [] : resolve(path))));
  printNotes('warning', ['native tests run as an unprivileged user, and can reach the network']);
  return { ...sandbox, hasRunUsers: true };
}

async function tryPermissions(closed: readonly string[]): Promise<void> {
  const user = new RunUser();
  try {
    const open = closed.find((path) => user.canReach(path));
    if (open !== undefined) throw refusal(`other users can reach ${open}`, 'put it into a folder with mode 700');
    const temporary = HANDOUTS.machines.folderForPrograms();
    if (!user.canReach(temporary)) throw refusal(`other users cannot reach ${temporary}`, 'set GOTMPDIR to /tmp');
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    throw refusal(`labs cannot change the user (${error.message})`, 'give the container Docker’s default capabilities');
  } finally {
    await user.release();
  }
}

function refusal(reason: string, remedy: string): LabsError {
  return new LabsError('weak-jail', `native tests cannot be confined without bubblewrap: ${reason}`, {
    hint: `${remedy}, or use --machine wasm`,
  });
}
