import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import type { Sandbox } from '../../../base/sandbox/sandbox.ts';
import type { BuildForm } from '../../../runner/submission/build-form.ts';
import { digestOf } from '../../../runner/submission/cache.ts';
import { type CachedBuild, cachedBuild } from '../../../runner/submission/cached-build.ts';
import { isTested } from '../release/versions.ts';
import { folderSection } from '../wasm/files/folder-section.ts';
import { buildDigest, buildModule } from './build-module.ts';
import { compileInWorker } from './compile-in-worker.ts';
import { courseOf, folderOf, type GoTarget, isNative, isPlain, isTestTarget, type LabTree } from './go-target.ts';
import { tracedFiles, traceSources } from './native/trace.ts';
import { doesNotCompile, probeToolchain } from './probe.ts';
import { usesFiles } from './program-parts.ts';
import { COMPILED, sourceFiles } from './source-files.ts';
import { findToolchain, forPlainGo, remembering } from './toolchain.ts';
import { unknownLayout, unknownPackages } from './unknown-packages.ts';

/** Every change of the code makes another module of some megabytes: the latest ones are kept, for replays. */
const KEPT_MODULES = 4;
const COMPILED_WITHOUT_TESTS = new RegExp(`${COMPILED.source}(?<!_test\\.go)`);

/**
 * The WebAssembly module of a submission's lab: from the cache while no source file, nor the toolchain, has changed.
 *
 * @param sandbox where it is compiled; undefined: with the rights of this process, which is for trusted code.
 * @param onWait hears of work that takes long, before it begins.
 * @throws LabsError when there is no `go` command that works, or when the submission does not compile.
 */
export async function loadGo(
  target: GoTarget,
  entry: string,
  sandbox?: Sandbox,
  onWait: (reason: string) => void = () => {},
  form: BuildForm = {},
): Promise<CachedBuild> {
  const { askWorker } = form;
  const installed = findToolchain();
  const toolchain = isPlain(target) ? forPlainGo(installed) : installed;
  const folder = target.kind === 'labs' ? requireLab(target, entry) : target.main;
  const probe = { usesFiles: usesFiles(target, entry), sandbox, onWait };
  // An untested Go may compile correct code to a program that fails here.
  if (!isTested(toolchain.version) && !isNative(target)) await probeToolchain(toolchain, probe);
  const isInstrumented = form.isInstrumented === true && isTested(toolchain.version) && !isNative(target);
  const sections = isTestTarget(target) ? [] : [workingFolder(target, folder)];
  const { probed } = form;
  const key = {
    // Builds with prints, and plain Go, must not push the usual one out of the cache.
    family: `go-${digestOf(target.root, probed ? `${entry} probed` : isPlain(target) ? `${entry} plain` : entry)}`,
    extension: isNative(target) ? '.elf' : '.wasm',
    settings: [
      target,
      sandbox !== undefined,
      isInstrumented,
      buildDigest(toolchain, probe.usesFiles, isNative(target)),
      ...sections,
      ...(tracedFiles(target) ? traceSources('.') : []),
      ...(probed ?? []),
    ],
    sources: () => sourcesOf(target),
    names: isTestTarget(target) && target.binary === 'tests' ? COMPILED : COMPILED_WITHOUT_TESTS,
    kept: KEPT_MODULES,
  } as const;
  return cachedBuild(key, form.isAnew === true, async () => {
    const builder = sandbox || form.isAnew ? toolchain : remembering(toolchain);
    try {
      const built = await buildModule(
        { target, entry, toolchain: builder, isInstrumented, probed },
        sandbox,
        onWait,
        askWorker && ((request) => compileInWorker(askWorker, request)),
      );
      return { ...built, code: Buffer.concat([Buffer.from(built.code, 'base64'), ...sections.map(folderSection)]) };
    } catch (error) {
      if (doesNotCompile(error) && !isPlain(target))
        await probeToolchain(toolchain, { ...probe, ...(isNative(target) && { native: target }) });
      throw error;
    }
  });
}

/** The folder of a lab's package. @throws LabsError if the handout lacks it. */
function requireLab(labTree: LabTree, entry: string): string {
  const folder = folderOf(labTree, entry);
  if (folder === undefined) {
    throw new LabsError('no-go-lab', `this year’s handout does not have the lab '${entry}'`, {
      hint: `the handout is from ${courseOf(labTree)}: say so with --course, or with "course" in grading.config.json`,
    });
  }
  if (!existsSync(join(labTree.root, folder))) {
    const lacking = `there is no package '${join(labTree.root, folder)}'`;
    const [other, ...more] = unknownPackages(labTree);
    if (other !== undefined) throw unknownLayout('no-lab-package', lacking, [other, ...more]);
    throw new LabsError('no-lab-package', lacking, {
      hint: 'to test the labs that this handout has, run `labs test all`',
    });
  }
  return folder;
}

/** `go test` runs a program in the folder of its package. A logger may count on the folders in there. */
function workingFolder({ root }: GoTarget, path: string) {
  const entries = statSync(join(root, path)).isDirectory()
    ? readdirSync(join(root, path), { withFileTypes: true })
    : [];
  const folders = entries.filter((entry) => !entry.isFile() && !entry.name.startsWith('.')).map(({ name }) => name);
  return { path: path.replaceAll('\\', '/'), folders: folders.sort() };
}

/**
 * The files that count before the compiler has named any. For a lab that is the whole handout, since the files of its tester
 * and of other labs decide what is compiled.
 */
function sourcesOf(target: GoTarget): string[] {
  const { root, moduleFolder, localModules = {} } = target;
  const listed = target.kind === 'go-test' && target.files;
  const ofModule = ['go.mod', 'go.sum', join('vendor', 'modules.txt')].map((name) => join(moduleFolder, name));
  const ofOthers = Object.values(localModules).map((folder) => join(folder, 'go.mod'));
  return [
    ...new Set([...(listed ? [...listed.chosen, ...listed.others] : sourceFiles(root)), ...ofModule, ...ofOthers]),
  ];
}
