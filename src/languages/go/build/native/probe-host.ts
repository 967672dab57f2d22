import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { known } from '../../../../base/assert.ts';
import { LabsError } from '../../../../base/errors.ts';
import { digestOf, findCached, writeCached } from '../../../../runner/submission/cache.ts';
import { OLDEST_GO } from '../../release/versions.ts';
import { goSources } from '../go-sources.ts';
import { SYSTEMS } from '../go-test/go-list.ts';
import { FEW_THREADS, findToolchain, folderForPrograms, linkerFlags, type Toolchain } from '../toolchain.ts';
import { inWorkFolderSync } from '../work-folder.ts';
import { libraryFlags } from './library-flags.ts';

/**
 * A shell script that runs `go` in a process group of its own. Its standard output is a socket, which closes when labs is gone,
 * even by SIGKILL. The script then ends the group, and removes the working folder `$0`.
 */
const TETHERED_GO = `
  (read -r _ <&1; trap '' TERM; kill 0; sleep 1; rm -rf "$0") &
  go "$@" >/dev/null 2>&1; status=$?
  kill $!; exit $status`;

let probed: { lack: string | undefined } | undefined;

/**
 * Runs a small program that tries what the native machine needs of Linux. Returns what is missing, as a clause.
 *
 * Only the program is cached on disk, because the answer depends on the limits and mounts of this process. A broken Go or a full
 * disk gives no answer: it must not change the machine, and the build that follows reports it.
 */
export function probeHost(): string | undefined {
  probed ??= { lack: findLack(findToolchain()) };
  return probed.lack;
}

function findLack(toolchain: Toolchain): string | undefined {
  const parent = folderForPrograms(toolchain);
  try {
    return inWorkFolderSync((work) => {
      const program = join(work, 'probe');
      if (!writeProbe(toolchain, program)) return undefined;
      const { error, signal, stdout } = spawnSync(program, { env: FEW_THREADS, encoding: 'utf8' });
      if ((error as NodeJS.ErrnoException | undefined)?.code === 'EACCES')
        return `no program may run in ${parent} (set GOTMPDIR to another folder)`;
      return signal === 'SIGSYS' ? 'it needs a system call that is forbidden here' : stdout || undefined;
    }, parent);
  } catch (error) {
    if (error instanceof LabsError || (error instanceof Error && 'syscall' in error)) return undefined;
    throw error;
  }
}

/** Returns false if Go cannot build it. */
function writeProbe(toolchain: Toolchain, program: string): boolean {
  const { identity, environment } = toolchain;
  const source = known(goSources('native/probe').get('main.go'), 'source of the probe');
  const name = `go-host-probe-${digestOf(identity, process.arch, source)}`;
  const cached = findCached(name);
  if (cached !== undefined) {
    writeFileSync(program, cached.content, { mode: 0o700 });
    return true;
  }
  writeFileSync(`${program}.go`, source);
  const cwd = dirname(program);
  writeFileSync(join(cwd, 'go.mod'), `module probe\n\ngo ${OLDEST_GO}\n`);
  const env = { ...environment, ...FEW_THREADS, ...SYSTEMS.native, GOTMPDIR: cwd };
  const flags = [...libraryFlags(toolchain, cwd), linkerFlags(true)];
  const args = ['-c', TETHERED_GO, cwd, 'build', ...flags, '-o', program, `${program}.go`];
  const options = { cwd, env, detached: true };
  if (spawnSync('sh', args, options).status !== 0) return false;
  writeCached(name, readFileSync(program));
  return true;
}
