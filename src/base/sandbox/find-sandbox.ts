import { spawnSync } from 'node:child_process';
import { machineTrouble, troubleIn } from '../machine-trouble.ts';
import { packagePath } from '../package-path.ts';
import { systemText } from './process-tree.ts';
import { type ChildLimits, childCommand, type Sandbox } from './sandbox.ts';

/** A part of the sandbox that this machine does not have. */
export interface MissingPart {
  part: 'bubblewrap' | 'prlimit';
  /** The reason why the part cannot be used, in words. */
  reason: string;
  /** The freedom that a submission has without the part. */
  consequence: string;
  /** The way to get the part. */
  remedy: string;
}

export interface FoundSandbox {
  sandbox: Sandbox;
  /** Empty: the sandbox is complete. */
  missing: readonly MissingPart[];
}

const TRIAL_LIMITS: ChildLimits = { memoryMb: 128, cpuS: 10 };
const TRIAL_MS = 20_000;
/** A child's first frame is a length, the number 0 and two empty texts. */
const READY_FRAME_BYTES = 16;
const NOT_INSTALLED = 'it is not installed';
const APPARMOR_SETTING = 'apparmor_restrict_unprivileged_userns';

let found: FoundSandbox | undefined;

/**
 * The best sandbox that works on this machine. Each part is tried, once, by starting a child in it, because an
 * installed bubblewrap may still be forbidden to make namespaces.
 */
export function findSandbox(): FoundSandbox {
  found ??= lookForSandbox();
  return found;
}

function lookForSandbox(): FoundSandbox {
  const main = packagePath('dist', 'sandboxed-node.cjs');
  const libraries = process.platform === 'linux' ? sharedLibraries() : [];
  const missing: MissingPart[] = [];
  const sandbox: Sandbox = { hasBubblewrap: false, hasLimits: false, main, libraries };
  const limits = attempt({ ...sandbox, hasLimits: true });
  if (limits === undefined) sandbox.hasLimits = true;
  else missing.push(withoutLimits(limits));
  const bubblewrap = process.platform === 'linux' ? attempt({ ...sandbox, hasBubblewrap: true }) : 'it needs Linux';
  if (bubblewrap === undefined) sandbox.hasBubblewrap = true;
  else missing.push(withoutBubblewrap(bubblewrap));
  return { sandbox, missing };
}

/** The reason why no child starts in this sandbox; undefined when one does. @throws MachineTrouble */
function attempt(sandbox: Sandbox): string | undefined {
  const { file, args, env } = childCommand(sandbox, TRIAL_LIMITS);
  const { error, status, signal, stdout, stderr } = spawnSync(file, args, {
    env: { PATH: process.env.PATH, ...env },
    input: '',
    timeout: TRIAL_MS,
    killSignal: 'SIGKILL',
  });
  // Bubblewrap has the same words for a limit on namespaces.
  const trouble = machineTrouble(error) ?? (sandbox.hasBubblewrap ? undefined : troubleIn(String(stderr)));
  if (trouble !== undefined) throw trouble;
  if (error !== undefined) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? NOT_INSTALLED : error.message;
  }
  if (status === 0 && stdout.length === READY_FRAME_BYTES && stdout.readUInt32LE(4) === 0) return undefined;
  const said = stderr.toString('utf8').trim().split('\n')[0] ?? '';
  // prlimit starts bubblewrap, so it is prlimit that misses it.
  if (status === 127 && said.startsWith('prlimit:')) return NOT_INSTALLED;
  return said === '' ? `a child ended with ${signal ?? `exit code ${status}`}` : said.slice(0, 200);
}

/** The shared objects that this process has loaded. A child needs them as well. */
function sharedLibraries(): string[] {
  const { excludeNetwork } = process.report as { excludeNetwork?: boolean };
  Object.assign(process.report ?? {}, { excludeNetwork: true });
  const report = process.report?.getReport() as { sharedObjects?: string[] } | undefined;
  Object.assign(process.report ?? {}, { excludeNetwork });
  return (report?.sharedObjects ?? []).filter((path) => path.startsWith('/'));
}

function withoutBubblewrap(reason: string): MissingPart {
  return {
    part: 'bubblewrap',
    reason,
    consequence: 'code that escapes its context is contained only by Node’s permission flags',
    remedy: bubblewrapRemedy({
      system: process.platform,
      isInstalled: reason !== NOT_INSTALLED,
      version: spawnSync('bwrap', ['--version'], { encoding: 'utf8', timeout: TRIAL_MS }).stdout ?? '',
      isRestricted: systemText(`/proc/sys/kernel/${APPARMOR_SETTING}`) === '1',
    }),
  };
}

/** The facts about a machine on which bubblewrap does not work. */
interface Machine {
  /** Absent: Linux. */
  system?: NodeJS.Platform;
  isInstalled: boolean;
  /** The output of `bwrap --version`. */
  version: string;
  /** True if AppArmor forbids user namespaces to programs without a profile, as it does since Ubuntu 23.10. */
  isRestricted: boolean;
}

export function bubblewrapRemedy({ system = 'linux', isInstalled, version, isRestricted }: Machine): string {
  if (system !== 'linux') return linuxFor(system);
  const allow = `AppArmor forbids bubblewrap its namespaces: run \`sudo sysctl -w kernel.${APPARMOR_SETTING}=0\`, or give bwrap a profile (docs/teaching/sandbox.md)`;
  if (!isInstalled) {
    const install = 'install bubblewrap (Debian, Ubuntu: apt-get install bubblewrap; Fedora: dnf install bubblewrap)';
    return isRestricted ? `${install}; ${allow}` : install;
  }
  // --clearenv came with 0.5.
  if (/ 0\.[0-4]\./.test(version)) return `install bubblewrap 0.5 or newer: this is ${version.trim()}`;
  if (isRestricted) return allow;
  return 'run on Linux where unprivileged user namespaces are allowed; in a container, allow them (docs/teaching/sandbox.md)';
}

/** Both parts of the sandbox exist only on Linux. */
function linuxFor(system: NodeJS.Platform): string {
  const way =
    system === 'win32' ? 'WSL 2' : 'a virtual machine or a container, such as those of Docker Desktop or Lima';
  return `grade on Linux, for example in ${way}`;
}

function withoutLimits(reason: string): MissingPart {
  return {
    part: 'prlimit',
    reason,
    consequence: 'only Node’s own heap limit and the watchdog bound what a submission uses',
    remedy:
      process.platform === 'linux'
        ? 'install util-linux (it is part of every ordinary Linux)'
        : linuxFor(process.platform),
  };
}
