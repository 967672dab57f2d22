import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { known } from '../../../../base/assert.ts';
import { digestOf, LastAnswer } from '../../../../runner/submission/cache.ts';
import { type BuildPaths, stateOf } from '../../../../runner/submission/cached-build.ts';
import { isTested } from '../../release/versions.ts';
import type { Build } from '../compile-request.ts';
import { isNative, isPlain, needsVet } from '../go-target.ts';
import type { ListedPackage } from '../go-test/go-list.ts';
import { usualVetFlags } from '../go-test/go-vet.ts';
import { fileOutline, headOf, moduleOutline, watchModule } from '../module-outline.ts';
import { tracedFiles } from '../native/trace.ts';
import { runTool } from '../run-tool.ts';
import { goFiles } from '../source-files.ts';
import { type BuildPlan, importPathOf, linkedPackages, planOf, sourceDigest } from './build-plan.ts';
import { GoTools, ToolComplaint, type ToolSetting } from './go-tools.ts';

interface DirectRequest extends Build, Pick<ToolSetting, 'env' | 'replace' | 'compilerFlags'> {
  /** The path of the binary. */
  output: string;
}

interface KeptPlan {
  plan: BuildPlan;
  paths: BuildPaths;
  madeAtMs: number;
}

/** Go removes from its cache what the `go` command has not used for five days, so that command builds once a day. */
const PLAN_AGE_MS_MAX = 86_400_000;

/**
 * Repeats the last build of a native binary without the `go` command, while the module's outline stays the same. Only a success
 * counts: after any complaint the `go` command builds again, and words the error.
 */
export class DirectBuild {
  readonly #setting: DirectRequest & ToolSetting;
  readonly #outline: string;
  /** A digest of all that the plan depends on. */
  readonly #inputs: string;
  readonly #isUntouched: () => boolean;
  readonly #plan: LastAnswer;
  readonly #tester: LastAnswer;

  private constructor(setting: DirectRequest & ToolSetting, outline: string, inputs: string) {
    const { kind, root, main, binary } = setting.target;
    this.#setting = setting;
    this.#outline = outline;
    this.#isUntouched = watchModule(root);
    this.#inputs = inputs;
    this.#plan = new LastAnswer(setting.answersFolder, 'go-plan', [
      kind,
      root,
      main,
      binary,
      !tracedFiles(setting.target),
    ]);
    this.#tester = new LastAnswer(setting.answersFolder, 'go-tester', [kind, root, main]);
  }

  /** Undefined for a build that is in any way unusual. */
  static open(request: DirectRequest): DirectBuild | undefined {
    const { target, toolchain, replace, module, env, ownDigest } = request;
    const { answersFolder, version } = toolchain;
    if (answersFolder === undefined || !isTested(version)) return undefined;
    if (!isNative(target) || isPlain(target) || target.isRace || target.binary === 'plugin') return undefined;
    if (Object.keys(target.localModules ?? {}).length > 0) return undefined;
    const outline = moduleOutline(target.root, toolchain);
    const copies = Object.entries(replace).filter(([, copy]) => copy !== '');
    const texts = new Map(copies.map(([path, copy]) => [path, readFileSync(copy, 'latin1')]));
    // The preparation adds files and imports.
    const prepared = [...texts].map(([path, text]) => fileOutline(path, text));
    if (outline === undefined || prepared.includes(undefined)) return undefined;
    const { lowered: _temporaryPaths, ...goMod } = module;
    const inputs = digestOf(outline, ownDigest, JSON.stringify([target, goMod, env, Object.keys(replace), prepared]));
    return new DirectBuild({ ...request, target, answersFolder, texts }, outline, inputs);
  }

  /** Writes the binary. Returns undefined if the `go` command has to. */
  async repeat(): Promise<BuildPaths | undefined> {
    const found = this.#plan.find(this.#inputs);
    if (found === undefined) return undefined;
    const { plan, paths, madeAtMs } = JSON.parse(String(found)) as KeptPlan;
    if (Date.now() - madeAtMs > PLAN_AGE_MS_MAX) return undefined;
    try {
      return { ...paths, isVetted: await this.#build(new GoTools(plan, this.#setting)) };
    } catch (error) {
      if (error instanceof ToolComplaint) return undefined;
      throw error;
    }
  }

  /** Remembers the build that the `go` command has just made. Returns true if `vet` finds nothing in it. */
  async learn(listed: readonly ListedPackage[], paths: BuildPaths): Promise<boolean> {
    const { target, toolchain, texts, env, output } = this.#setting;
    const binary = readFileSync(output);
    const plan = planOf(listed, { binary, texts, moduleCache: known(env.GOMODCACHE, 'module cache') });
    // A file may have been saved meanwhile.
    if (plan === undefined || moduleOutline(target.root, toolchain) !== this.#outline || !this.#isUntouched())
      return false;
    this.#plan.keep(this.#inputs, JSON.stringify({ plan, paths, madeAtMs: Date.now() } satisfies KeptPlan));
    const reached = this.#reachedByTests(plan);
    if (reached !== undefined) this.#tester.keep(reached, binary);
    return vetDirectly(new GoTools(plan, this.#setting));
  }

  /** Returns true if `vet` finds nothing. @throws ToolComplaint */
  async #build(tools: GoTools): Promise<boolean> {
    const { plan } = tools;
    const { output } = this.#setting;
    const reached = this.#reachedByTests(plan);
    const tester = reached === undefined ? undefined : this.#tester.find(reached);
    if (tester !== undefined) {
      // The code that no test reaches must compile, too. The servers' program uses these archives, and `vet` checks the tests' types.
      const withoutTests = plan.packages
        .slice(0, -1)
        .filter(({ files }) => !files.some((path) => path.endsWith('_test.go')));
      await tools.archivesOf(withoutTests.map(({ id }) => id));
      if (await vetDirectly(tools)) {
        writeFileSync(output, tester);
        return true;
      }
    }
    // A compile error must not wait for `vet`.
    await tools.archivesOf(linkedPackages(plan).map(({ id }) => id));
    const jobs = [vetDirectly(tools), tools.link(output)] as const;
    const [isVetted] = await Promise.all(jobs).finally(() => Promise.allSettled(jobs));
    if (reached !== undefined) this.#tester.keep(reached, readFileSync(output));
    return isVetted;
  }

  /** A digest of all the code that can run in a test binary (`src/languages/go/guest/prepare/reach.go`); undefined if that is unknown. */
  #reachedByTests(plan: BuildPlan): string | undefined {
    const { target, toolchain, texts, replace, preparationTool } = this.#setting;
    if (!needsVet(target)) return undefined;
    const linked = linkedPackages(plan);
    // Our own packages exist only in the overlay, and import none of the module's.
    const ofModule = linked.filter(({ folder, files }) => existsSync(folder) && files.every((path) => texts.has(path)));
    const others = linked.filter((each) => !ofModule.includes(each)).map(({ files }) => sourceDigest(files, texts));
    const paths = ofModule.flatMap(({ files }) => files);
    if (paths.some((path) => hasDirectives(known(texts.get(path), 'prepared text')))) return undefined;
    const [reached] = runTool(preparationTool, toolchain, target.root, {
      LinkedFiles: paths.map((path) => known(replace[path], 'prepared copy')),
      LinkedPackages: ofModule.flatMap(({ id, files }) => files.map(() => importPathOf(id))),
    })('reached');
    return reached && digestOf(this.#inputs, ...others, ...reached);
  }
}

/** A directive changes a declaration from outside its text, and `linkname` reaches one without its name. */
function hasDirectives(text: string): boolean {
  return text.includes('//go:linkname') || text.includes('//go:', headOf(text).length);
}

/**
 * `go vet` also analyzes Go's library, to learn which functions print like `Printf`. The analyzer knows all of those by name,
 * except for the ones that these packages lead to.
 */
const WITH_UNKNOWN_PRINTERS = ['net/textproto', 'net/smtp'];

/** Runs the usual analyzers on the student's unchanged files. Returns true if they find nothing. Otherwise `go vet` has to tell. */
async function vetDirectly(tools: GoTools): Promise<boolean> {
  const { target, toolchain } = tools.setting;
  // Our own packages exist only in the overlay.
  const packages = linkedPackages(tools.plan)
    .slice(0, -1)
    .filter(({ folder }) => existsSync(folder));
  const lacksFacts = packages.some(({ imports }) => imports.some((id) => WITH_UNKNOWN_PRINTERS.includes(id)));
  if (!needsVet(target) || lacksFacts) return false;
  const flags = usualVetFlags(toolchain);
  const facts = new Map<string, string>();
  try {
    for (const planned of packages) {
      const { id, folder, files, imports, module } = planned;
      const names = imports.map(importPathOf);
      const isTested = folder === join(target.root, target.main);
      const neighbours = isTested ? goFiles(folder).map((name) => join(folder, name)) : [];
      // `Config` in golang.org/x/tools/go/analysis/unitchecker.
      const unit = {
        ID: id,
        Compiler: 'gc',
        ImportPath: importPathOf(id),
        Module: module,
        GoVersion: `go${module?.GoVersion ?? toolchain.version}`,
        GoFiles: files,
        IgnoredFiles: neighbours.filter((path) => !files.includes(path)),
        ImportMap: Object.fromEntries([...names, 'unsafe'].map((name) => [name, name])),
        PackageFile: await tools.archivesOf(imports),
        PackageVetx: Object.fromEntries([...facts].filter(([name]) => names.includes(name))),
        VetxOnly: !isTested,
      };
      const inputs = () => [unit, [...files, ...unit.IgnoredFiles].map((path) => stateOf(path))];
      const output = await tools.output(planned, { kind: 'go-facts', inputs }, (path) => {
        writeFileSync(`${path}.cfg`, JSON.stringify({ ...unit, VetxOutput: path }));
        return tools.run('vet', [...flags, `${path}.cfg`]);
      });
      facts.set(unit.ImportPath, output);
    }
    return true;
  } catch (error) {
    if (error instanceof ToolComplaint) return false;
    throw error;
  }
}
