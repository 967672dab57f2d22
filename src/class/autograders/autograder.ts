import { readFileSync } from 'node:fs';
import { packagePath } from '../../base/package-path.ts';
import { PACKAGES_ARCHIVE } from '../../languages/typescript/build/course-packages.ts';

/** The parts from which an autograder for another system is made. */
export interface AutograderParts {
  /** Text of the course's `grading.config.json`. A config inside a submission is ignored. */
  config: string;
  /** The staff's files, by their paths; absent for our own tests. */
  handout?: ReadonlyMap<string, Buffer>;
  /** The staff's scenarios and their imports, by their paths from the config. */
  scenarios?: ReadonlyMap<string, Buffer>;
  /** The archive of the npm packages that the course offers. */
  packages?: Buffer;
  /** Ids of the parts that the autograder runs. */
  parts: readonly string[];
  /** The packed tool, a tarball of npm. */
  tool: Buffer;
  /** The version of Node to install, for systems that install Node themselves. */
  nodeVersion: string;
  /** The version of Go that decides how submissions in Go run; undefined: none is installed there. */
  goVersion?: string | undefined;
  /** True if native tests may run without bubblewrap. */
  allowsWeakerSandbox?: boolean;
  /** The time after which a job ends by itself. */
  timeoutS: number;
  /** The referee's budget for a package, if the staff's solution has shown what the tests need. */
  refereeS?: number;
}

/** The folder of the staff's files, beside the config. */
export const HANDOUT_NAME = 'handout';

export interface AutograderFile {
  path: string;
  content: Buffer;
  isExecutable?: boolean;
}

/** The files of Gradescope's autograder, which belong at the root of its zip. */
export function gradescopeAutograder(parts: AutograderParts): AutograderFile[] {
  return [template('gradescope', 'setup.sh'), template('gradescope', 'run_autograder'), ...shared(parts)];
}

/** The files of Classroom 50's autograder: a folder `CLASSROOM/autograders/ASSIGNMENT` of the course's repository. */
export function classroom50Autograder(parts: AutograderParts): AutograderFile[] {
  return [template('classroom50', 'autograder.py'), ...shared(parts)];
}

/** The files of Autolab's `autograde.tar`; its Makefile is beside the archive. */
export function autolabAutograder(parts: AutograderParts): { makefile: AutograderFile; archive: AutograderFile[] } {
  const files = [template('autolab', 'grade.sh'), ...shared(parts)];
  return {
    makefile: template('autolab', 'autograde-Makefile'),
    archive: files.map((file) => ({ ...file, path: `autograde/${file.path}` })),
  };
}

function shared(parts: AutograderParts): AutograderFile[] {
  const { config, tool, packages, scenarios = [], handout = [] } = parts;
  const settings = [
    `LABS_PARTS="${parts.parts.join(' ')}"`,
    `NODE_VERSION=${parts.nodeVersion}`,
    `GO_VERSION=${parts.goVersion ?? ''}`,
    `TIMEOUT_S=${parts.timeoutS}`,
    `REFEREE_S=${parts.refereeS ?? ''}`,
    ...(parts.allowsWeakerSandbox ? ['ALLOW_WEAKER_SANDBOX=1'] : []),
  ];
  return [
    { path: 'grading.config.json', content: Buffer.from(config) },
    { path: 'labs.env', content: Buffer.from(`${settings.join('\n')}\n`) },
    { path: 'labs.tgz', content: tool },
    ...(packages ? [{ path: PACKAGES_ARCHIVE, content: packages }] : []),
    template('.', 'warm-up.sh'),
    ...[...scenarios].map(([path, content]) => ({ path, content })),
    ...[...handout].map(([path, content]) => ({ path: `${HANDOUT_NAME}/${path}`, content })),
  ];
}

function template(system: string, path: string): AutograderFile {
  const content = readFileSync(packagePath('templates', system, path));
  return { path, content, isExecutable: content.toString().startsWith('#!') };
}
