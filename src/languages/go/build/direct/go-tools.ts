import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { known } from '../../../../base/assert.ts';
import { remembered } from '../../../../base/remembered.ts';
import { watchProcess } from '../../../../base/sandbox/process-tree.ts';
import { digestOf, LastAnswer } from '../../../../runner/submission/cache.ts';
import { GOARCH } from '../../release/patches/native/edits.ts';
import { minorVersion } from '../../release/versions.ts';
import type { TestTarget } from '../go-target.ts';
import { tracedFiles } from '../native/trace.ts';
import { linkerArguments, type Toolchain } from '../toolchain.ts';
import {
  type BuildPlan,
  importPathOf,
  isTestMain,
  linkedPackages,
  type PlannedPackage,
  type PreparedTexts,
  sourceDigest,
} from './build-plan.ts';

export interface ToolSetting {
  target: TestTarget;
  toolchain: Toolchain;
  answersFolder: string;
  workFolder: string;
  env: Readonly<Record<string, string>>;
  /** Path in the module → path of its prepared copy. */
  replace: Readonly<Record<string, string>>;
  texts: PreparedTexts;
  compilerFlags: readonly string[];
}

/** A tool has failed, or has said anything. Only the words of the `go` command reach the user. */
export class ToolComplaint extends Error {}

/** Calls Go's compiler and linker as the `go` command does (see `go build -x`), so the binary has the same bytes. */
export class GoTools {
  readonly plan: BuildPlan;
  readonly setting: ToolSetting;

  /** The path of a package's archive. Its name tells it from every other archive. @throws ToolComplaint */
  readonly archiveOf = remembered(async (id: string): Promise<string> => {
    const planned = this.plan.packages.find((each) => each.id === id);
    if (planned === undefined) return known(this.plan.library[id], `archive of ${id}`);
    return this.#hasChanged(planned) ? this.#compile(planned) : planned.archive;
  });

  readonly #hasChanged = remembered(
    ({ files, sources, imports }: PlannedPackage): boolean =>
      sourceDigest(files, this.setting.texts) !== sources ||
      this.plan.packages.some((each) => imports.includes(each.id) && this.#hasChanged(each)),
  );

  constructor(plan: BuildPlan, setting: ToolSetting) {
    this.plan = plan;
    this.setting = setting;
  }

  /** Import path → archive. @throws ToolComplaint */
  async archivesOf(ids: readonly string[]): Promise<Record<string, string>> {
    const archives: Record<string, string> = {};
    for (const id of ids) archives[importPathOf(id)] = await this.archiveOf(id);
    return archives;
  }

  /** @throws ToolComplaint */
  async link(output: string): Promise<void> {
    const { library, defaultGodebug, buildInfo } = this.plan;
    const { target, workFolder } = this.setting;
    const ids = linkedPackages(this.plan).map(({ id }) => id);
    const config = join(workFolder, 'importcfg.link');
    const archives = { ...library, ...(await this.archivesOf(ids)) };
    writeFileSync(config, `${importConfig(archives)}modinfo "${buildInfo.replaceAll(/../g, '\\x$&')}"\n`);
    const args = [
      ...['-o', output, '-importcfg', config, '-buildmode=exe'],
      ...(defaultGodebug === '' ? [] : [`-X=runtime.godebugDefault=${defaultGodebug}`]),
      ...(target.binary === 'tests' ? ['-X=testing.testBinary=1'] : []),
      ...linkerArguments(true),
      await this.archiveOf(known(ids.at(-1), 'main package')),
    ];
    // The `go` command hides its folder from a binary in the same way.
    await this.run('link', args, { GOROOT: '' });
  }

  /** @throws ToolComplaint */
  run(tool: 'compile' | 'link' | 'vet', args: readonly string[], changed: Record<string, string> = {}): Promise<void> {
    const { target, toolchain, env } = this.setting;
    const program = join(toolchain.root, 'pkg', 'tool', `linux_${GOARCH}`, tool);
    return new Promise((resolve, reject) => {
      const child = execFile(
        program,
        args,
        { cwd: target.root, env: { ...env, ...changed } },
        (error, stdout, stderr) =>
          error === null && stdout + stderr === ''
            ? resolve()
            : reject(new ToolComplaint(stdout + stderr, { cause: error })),
      );
      watchProcess(child);
    });
  }

  /**
   * The path of a tool's output for a package. It is named after the inputs, and is made only if these have changed.
   *
   * @param inputs is asked again afterwards, since a file may be saved while the tool reads it.
   */
  async output(
    { id, folder }: PlannedPackage,
    { kind, inputs }: { kind: string; inputs(): unknown },
    make: (path: string) => Promise<void>,
  ): Promise<string> {
    const { toolchain, answersFolder, workFolder } = this.setting;
    const digest = () => digestOf(kind, toolchain.identity, JSON.stringify(inputs()).replaceAll(workFolder, ''));
    const last = new LastAnswer(answersFolder, kind, [id, folder, !tracedFiles(this.setting.target)]);
    const before = digest();
    const path = join(workFolder, before);
    const found = last.find(before);
    if (found !== undefined) writeFileSync(path, found);
    else {
      await make(path);
      if (digest() !== before) throw new ToolComplaint(`a file of ${id} has changed`);
      last.keep(before, readFileSync(path));
    }
    return path;
  }

  async #compile(planned: PlannedPackage): Promise<string> {
    const { toolchain, replace, texts } = this.setting;
    const { id, files, imports, module } = planned;
    const archives = await this.archivesOf(imports);
    const copyOf = (path: string) => replace[path] ?? path;
    const shownName = (path: string) => (isTestMain(path) ? '_testmain.go' : `${importPathOf(id)}/${basename(path)}`);
    const args = [
      ...['-p', planned === this.plan.packages.at(-1) ? 'main' : importPathOf(id)],
      ...['-trimpath', files.map((path) => `${copyOf(path)}=>${shownName(path)}`).join(';')],
      `-lang=go1.${minorVersion(module?.GoVersion ?? toolchain.version)}`,
      ...['-complete', '-dwarf=false', '-nolocalimports', '-pack'],
      ...(module === undefined ? [] : this.setting.compilerFlags),
      ...files.map(copyOf),
    ];
    const inputs = () => [args, archives, sourceDigest(files, texts)];
    return this.output(planned, { kind: 'go-archive', inputs }, (path) => {
      writeFileSync(`${path}.cfg`, importConfig(archives));
      return this.run('compile', ['-o', path, '-importcfg', `${path}.cfg`, ...args]);
    });
  }
}

function importConfig(archives: Readonly<Record<string, string>>): string {
  return Object.entries(archives)
    .map(([name, path]) => `packagefile ${name}=${path}\n`)
    .join('');
}
