import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, readdirSync, readlinkSync, rmSync } from 'node:fs';
import { getPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildId } from '../../../base/build-id.ts';
import { childEnvironment } from '../../../base/child-environment.ts';
import { orElse } from '../../../base/or-else.ts';
import { packagePath } from '../../../base/package-path.ts';
import { systemText } from '../../../base/sandbox/process-tree.ts';

/** On macOS the path of a socket has at most so many bytes. */
const PATH_BYTES_MAX = 103;

const GROUP_LIMITS = ['cpu.max', 'cpu.weight', 'memory.max', 'memory.high', 'pids.max'];

/** The socket of the background process of this user, this build and these limits; undefined where others could reach one. */
export function socketPath(): string | undefined {
  const folder = privateFolder();
  if (folder === undefined) return undefined;
  const name = createHash('sha256')
    .update(JSON.stringify([buildId(), process.execPath, packagePath(), inheritance()]))
    .digest('hex');
  const path = join(folder, `${name.slice(0, 16)}.sock`);
  return Buffer.byteLength(path) <= PATH_BYTES_MAX ? path : undefined;
}

/**
 * Everything that a process passes on to its children, and that they cannot shed. A command shares its background process only
 * with those that have the same, so `nice labs test` slows down no later command.
 */
function inheritance(): unknown[] {
  const outputOf = (command: string, ...args: string[]) =>
    spawnSync(command, args, { encoding: 'utf8', env: childEnvironment() }).stdout;
  const limits = systemText('/proc/self/limits');
  // Each window of a terminal may have a control group of its own, so its limits count and not its name.
  const group = /^0::(.*)/m.exec(systemText('/proc/self/cgroup'))?.[1];
  return [
    // The priority of input and output is in no file of /proc.
    limits === '' ? outputOf('sh', '-c', 'ulimit -a; ulimit -H -a; umask') : [limits, outputOf('ionice')],
    getPriority(),
    systemText('/proc/self/status').match(
      /^(Umask|Gid|Groups|CapEff|NoNewPrivs|Seccomp|Cpus_allowed|Mems_allowed):.*/gm,
    ),
    // The policy of the scheduler, which `chrt` sets.
    systemText('/proc/self/stat').split(') ').at(-1)?.split(' ').slice(37, 39),
    systemText('/proc/self/oom_score_adj'),
    ['mnt', 'net', 'user'].map((kind) => orElse(() => readlinkSync(`/proc/self/ns/${kind}`), '')),
    GROUP_LIMITS.map((name) => systemText(`/sys/fs/cgroup${group}/${name}`)),
  ];
}

/** Removes the sockets of all builds, and tells whether there were any. A background process ends when its socket is gone. */
export function endBackgroundProcesses(): boolean {
  const folder = privateFolder();
  if (folder === undefined) return false;
  const sockets = readdirSync(folder).filter((name) => name.endsWith('.sock'));
  for (const name of sockets) rmSync(join(folder, name), { force: true });
  return sockets.length > 0;
}

/** Not in the cache, because the machines of a department share their home folders. */
function privateFolder(): string | undefined {
  // Windows has no user ids, and Node cannot restrict who opens a named pipe.
  const uid = process.getuid?.();
  if (uid === undefined) return undefined;
  const folder = join(tmpdir(), `labs-${uid}`);
  try {
    mkdirSync(folder, { mode: 0o700, recursive: true });
    // Somebody else may have made it first.
    const stats = lstatSync(folder);
    return stats.isDirectory() && stats.uid === uid && (stats.mode & 0o077) === 0 ? folder : undefined;
  } catch {
    return undefined;
  }
}
