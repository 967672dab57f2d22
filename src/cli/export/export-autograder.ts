import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { makeFolder } from '../../base/make-folder.ts';
import { packagePath } from '../../base/package-path.ts';
import { readJsonText } from '../../base/read-input.ts';
import { tarball, zip } from '../../class/autograders/archives.ts';
import {
  type AutograderFile,
  type AutograderParts,
  autolabAutograder,
  classroom50Autograder,
  gradescopeAutograder,
  HANDOUT_NAME,
} from '../../class/autograders/autograder.ts';
import { writeFiles } from '../../class/autograders/write-files.ts';
import { installedGo } from '../../class/executors/go-release.ts';
import { readHandout } from '../../class/intake/staff-files.ts';
import { CONFIG_NAME } from '../../config/config-name.ts';
import { describeLeftOut } from '../../config/handout/list-tests.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { expandParts } from '../../config/names.ts';
import { parseJson } from '../../config/parse-json.ts';
import { wantedMachine } from '../../submission/go/go-test/machines.ts';
import { isTested, NEWEST_GO } from '../../submission/go/go-versions.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import type { MachineName } from '../../testkit/lab-test/original.ts';
import { noteNoEffect, printNotes } from '../grade/print-notes.ts';
import { checkHandoutOptions } from '../grade/take-handout.ts';
import { openConfig } from '../open-config.ts';
import { packTool } from '../pack-tool.ts';
import { requiredParts } from '../required-parts.ts';

const ANOTHER_PLACE = 'name another place with --out';

/** The options as commander delivers them. */
export interface AutograderOptions {
  config?: string;
  handout?: string;
  studentFiles?: string[];
  machine?: MachineName;
  out: string;
}

/** `labs export gradescope` */
export async function exportGradescope(parts: readonly string[], options: AutograderOptions): Promise<void> {
  const { out } = options;
  makeFolder(dirname(out), ANOTHER_PLACE);
  const content = await zip(gradescopeAutograder(autograderParts(parts, options)));
  write(dirname(out), [{ path: basename(out), content, isExecutable: false }]);
  console.log(`Wrote ${out}. In Gradescope: Configure Autograder, Zip file upload.`);
}

/** `labs export classroom50` */
export function exportClassroom50(parts: readonly string[], options: AutograderOptions): void {
  makeEmptyFolder(options.out);
  const contents = autograderParts(parts, options);
  write(options.out, classroom50Autograder(contents));
  if (contents.handout !== undefined)
    printNotes('warning', [
      'the job runs in the student’s repository, so students can get at every file of the handout: export one without hidden tests and without your solution',
    ]);
  console.log(`Wrote ${options.out}. Copy it to CLASSROOM/autograders/ASSIGNMENT of the classroom's repository.`);
}

/** `labs export autolab` */
export async function exportAutolab(parts: readonly string[], options: AutograderOptions): Promise<void> {
  makeEmptyFolder(options.out);
  const { makefile, archive } = autolabAutograder(autograderParts(parts, options));
  const content = await tarball(archive);
  write(options.out, [makefile, { path: 'autograde.tar', content, isExecutable: false }]);
  console.log(
    `Wrote ${options.out}. In Autolab: upload both files in the assignment's autograder settings; name its problems like the parts.`,
  );
}

function autograderParts(names: readonly string[], options: AutograderOptions): AutograderParts {
  const { handout, studentFiles, machine } = options;
  const config = openConfig({ path: options.config, handout, studentFiles, machine });
  checkHandoutOptions([], options, config);
  printNotes('warning', config.warnings);
  const parts = expandParts(config.course, requiredParts(names, config));
  const planned = config.handout?.originals.filter(({ id }) => parts.includes(partOf(id)));
  printNotes('note', describeLeftOut(config.leftOut, planned));
  noteNoEffect(machine && planned === undefined, '--machine', 'without a handout');
  // This computer's default is not passed on: the autograder runs on Linux, wherever it was exported.
  const named = machine || process.env.LABS_MACHINE ? wantedMachine(machine) : undefined;
  return {
    ...courseFiles(config, named),
    parts,
    tool: packTool(),
    nodeVersion: process.versions.node,
    goVersion: pinnedGo(),
  };
}

/** The config, and the staff's files. The config then names their place in the autograder. */
function courseFiles(
  { path, handout }: LoadedConfig,
  machine: MachineName | undefined,
): Pick<AutograderParts, 'config' | 'handout'> {
  if (handout === undefined) return { config: readFileSync(path ?? packagePath(CONFIG_NAME), 'utf8') };
  const { files, layout } = readHandout(handout);
  const written = path === undefined ? { version: 1 } : (parseJson(readJsonText('config', path)) as object);
  const config = { ...written, handout: HANDOUT_NAME, studentFiles: layout.studentFiles, ...(machine && { machine }) };
  return { config: `${JSON.stringify(config, null, 2)}\n`, handout: files };
}

/** The installed release, so that the staff sees the same runs. The newest tested one stands in for a later Go. */
function pinnedGo(): string | undefined {
  const version = installedGo();
  return version === undefined || isTested(version) ? version : NEWEST_GO;
}

function makeEmptyFolder(folder: string): void {
  makeFolder(folder, ANOTHER_PLACE);
  if (readdirSync(folder).length === 0) return;
  throw new LabsError('not-empty', `${folder} is not empty`, {
    hint: 'name a new folder with --out: labs overwrites nothing',
  });
}

function write(folder: string, files: readonly AutograderFile[]): void {
  try {
    writeFiles(folder, files);
  } catch (cause) {
    throw new LabsError(
      'bad-output',
      `cannot write ${join(folder, files[0]?.path ?? '')}: ${(cause as Error).message}`,
      {
        hint: ANOTHER_PLACE,
        cause,
      },
    );
  }
}
