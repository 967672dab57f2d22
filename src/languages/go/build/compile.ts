import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { digestOf, findCached, writeCached } from '../../../runner/submission/cache.ts';
import type { BuildPaths } from '../../../runner/submission/cached-build.ts';
import { instrument } from '../release/instrument/instrument.ts';
import { readListing, withoutListing } from '../release/instrument/listing.ts';
import { NAME_SECTION, readFunctions } from '../release/instrument/module-functions.ts';
import { shortenJumps } from '../release/rewrite/shorten-jumps.ts';
import { splitModule } from '../release/split/split-module.ts';
import { mapSections, Reader, SECTION } from '../wasm/wasm-format.ts';
import {
  exhaustedMachine,
  explainBuildError,
  type FailedBuild,
  lackOfOurs,
  linesOf,
  missingModule,
} from './build-error.ts';
import type { Build, Compiled, CompileRequest } from './compile-request.ts';
import { PLAN_FLAGS } from './direct/build-plan.ts';
import { DirectBuild } from './direct/direct-build.ts';
import { isAvailable } from './find-modules.ts';
import { buildPaths, GoCommand } from './go-command.ts';
import { isNative, isTestTarget, type OriginalsTarget } from './go-target.ts';
import { requireGuarded, withListedFiles } from './go-test/graded-build.ts';
import { isIn, readModuleFile } from './module-file.ts';
import { withRealPaths } from './native/native-build.ts';
import { type Extra, makeOverlay, type Overlay, ownName } from './overlay.ts';
import { lackingMakers } from './own-lab/makers-file.ts';
import { calledPackages } from './signatures/tester-calls.ts';
import { FEW_THREADS, type Toolchain } from './toolchain.ts';
import { inWorkFolder } from './work-folder.ts';

/**
 * Compiles a submission's code for one lab, with what connects it to the simulator, to a WebAssembly module. The
 * submission's folder is read and never written to. Nothing of the submission runs.
 *
 * @throws LabsError that names the student's file and line when it does not compile.
 */
export async function compileGo(request: CompileRequest): Promise<Compiled> {
  const { target } = request;
  return inWorkFolder(async (workFolder) => {
    const isSandboxed = request.packages !== undefined;
    const toolchain = isSandboxed ? inSandbox(request, workFolder) : request.toolchain;
    const module = readModuleFile(target, toolchain, workFolder);
    const build = { ...request, toolchain, module, workFolder, isSandboxed };
    const outcome = await buildWithNeededModules(build);
    const lacking =
      'output' in outcome && target.kind === 'own-lab' && lackingMakers(target, linesOf(outcome).join('\n'));
    if (lacking) throw lacking;
    // `labs go test` gives no points, and leaves out the files that it cannot compile.
    if ('output' in outcome) throw (!isTestTarget(target) && (await lackOfOurs(outcome))) || explainBuildError(outcome);
    // Go lists the packages while this process rewrites the module.
    const [paths, code] = await Promise.all([outcome.paths, finished(build)]);
    return { code: code.toString('base64'), ...paths };
  });
}

/** The module's name in the working folder. */
const OUTPUT = 'labs.wasm';
/** The name of what the `go` command prints, with the compiler's listing. */
const LISTING = 'labs.txt';

/** The module that the linker has written, with our hooks and rewrites. */
async function finished(build: Build): Promise<Buffer> {
  const { isInstrumented, isRewritten, libraryStem, module, workFolder } = build;
  const linked = readFileSync(join(workFolder, OUTPUT));
  if (isNative(build.target)) return linked;
  const compiled = isInstrumented ? instrumented(linked, build) : withoutNames(linked);
  if (!isRewritten || libraryStem === undefined) return isRewritten ? shortenJumps(compiled) : compiled;
  const library = (half: Uint8Array) => {
    const path = libraryStem + digestOf(half);
    const found = findCached(path)?.content;
    const rewritten = found ?? shortenJumps(half);
    if (found === undefined) writeCached(path, rewritten);
    return rewritten;
  };
  return splitModule(compiled, readFunctions(linked), module.prefix, { library, rest: shortenJumps });
}

function instrumented(file: Uint8Array, { target, workFolder, module: { prefix } }: Build): Buffer {
  const listing = readListing(readFileSync(join(workFolder, LISTING)), prefix);
  return instrument(file, { listing, module: prefix }, (importPath) => {
    const name = ownName(importPath.slice(prefix.length + 1));
    const copy = join(workFolder, name.replaceAll('/', '+'));
    const path = existsSync(copy) ? copy : join(target.root, name);
    return !importPath.includes('..') && existsSync(path) ? readFileSync(path, 'utf8') : '';
  });
}

function withoutNames(file: Uint8Array): Buffer {
  return mapSections(file, (id, content) =>
    id === SECTION.custom && new Reader(content, 0).text() === NAME_SECTION ? undefined : content,
  );
}

/** A build that has worked can tell what it has read. */
type Outcome = FailedBuild | { paths: BuildPaths | Promise<BuildPaths> };

/** The toolchain with a cache of its own, whose files are links at first. */
function inSandbox({ toolchain, packages = [], keptCache }: CompileRequest, workFolder: string): Toolchain {
  const cache = keptCache ?? join(workFolder, 'cache');
  const links = new Map<string, string>();
  for (const top of packages) {
    for (const folder of readdirSync(top).filter((name) => /^[0-9a-f]{2}$/.test(name))) {
      mkdirSync(join(cache, folder), { recursive: true });
      for (const name of readdirSync(join(top, folder))) links.set(join(cache, folder, name), join(top, folder, name));
    }
  }
  for (const [link, file] of links) symlinkSync(file, link);
  // Without a home, Go keeps no statistics there.
  const environment = {
    ...toolchain.environment,
    ...FEW_THREADS,
    HOME: '',
    GOCACHE: cache,
    GOPROXY: 'off',
    GOMODCACHE: join(workFolder, 'modules'),
  };
  return { ...toolchain, environment };
}

/**
 * Go wants the `go.mod` of every module that is required, also of one that only tests import. If one is missing, the build
 * is repeated with the modules that the program imports, and the common ones, which those may need.
 */
async function buildWithNeededModules(build: Build): Promise<Outcome> {
  const { module, target } = build;
  const attempt = (each: Build) => (target.kind === 'originals' ? buildGraded(each, target) : buildWithExtras(each));
  const failure = await attempt(build);
  if (!('output' in failure) || missingModule(failure) === undefined) return failure;
  const isImported = ({ path }: { path: string }) => failure.outside.some((name) => isIn(path, name));
  const requires = module.requires.filter((each) => isAvailable(target, each.path) || isImported(each));
  const forks = module.forks.filter(isImported);
  if (requires.length === module.requires.length && forks.length === module.forks.length) return failure;
  return attempt({ ...build, module: { ...module, requires, forks } });
}

/** Builds the files for Linux. If only WebAssembly cannot have them, its own files are tried, and then there is no verdict. */
async function buildGraded(build: Build, target: OriginalsTarget): Promise<Outcome> {
  const filesFor = (system: 'native' | 'linux' | 'wasm') => withListedFiles(target, build.toolchain, system);
  if (target.machine === 'native') return runBuild({ ...build, target: filesFor('native') }, []);
  const outcome = await runBuild({ ...build, target: filesFor('linux') }, []);
  const lack = 'output' in outcome && (await lackOfOurs(outcome, exhaustedMachine(outcome.output) === undefined));
  if (!lack) return outcome;
  const second = await runBuild({ ...build, target: filesFor('wasm'), hasOtherFiles: true }, []);
  if ('output' in second) throw lack;
  return second;
}

/** Builds without the files that few submissions need, and adds them if a name is undefined that one of them has. */
async function buildWithExtras(build: Build): Promise<Outcome> {
  const lacksName = (each: Outcome): each is FailedBuild => 'output' in each && /undefined[: ]/.test(each.output);
  let outcome = await buildWithFittingCall(build, []);
  const extras: Extra[] = lacksName(outcome) && outcome.hasSystemFiles ? ['system'] : [];
  if (extras.length > 0) outcome = await buildWithFittingCall(build, extras);
  if (isTestTarget(build.target) || !lacksName(outcome)) return outcome;
  // Errors in the tester's files would only mislead.
  for (const extra of ['tester', 'tester-types'] as const) {
    const withTester = await buildWithFittingCall(build, [...extras, extra]);
    if (!('output' in withTester)) return withTester;
  }
  return outcome;
}

/** The end of the signature of our `ClientEnd.Call`, as the compiler quotes it. */
const VARIADIC_CALL = /interface ?\{\}, (more )?\.\.\.interface ?\{\}\) bool/;

async function buildWithFittingCall(build: Build, extras: readonly Extra[]): Promise<Outcome> {
  const outcome = await runBuild(build, extras);
  const isMisfit = 'output' in outcome && !isTestTarget(build.target) && VARIADIC_CALL.test(outcome.output);
  return isMisfit ? runBuild(build, [...extras, 'exact-call']) : outcome;
}

async function runBuild(build: Build, extras: readonly Extra[]): Promise<Outcome> {
  const { target, workFolder } = build;
  const overlay = makeOverlay({ ...build, extras });
  const go = new GoCommand(build, overlay);
  const output = join(workFolder, OUTPUT);
  const direct = build.probed
    ? undefined
    : DirectBuild.open({ ...build, replace: overlay.replace, env: go.env, compilerFlags: go.compilerFlags, output });
  const check = async (paths: BuildPaths, vetting?: Promise<boolean>) => {
    if (target.kind === 'originals') requireGuarded(overlay.unguarded, paths.inputs);
    return { paths: { ...paths, isVetted: paths.isVetted || (await (vetting ?? go.vet())) } };
  };
  const repeated = await direct?.repeat();
  if (repeated !== undefined) return check(repeated);

  const building = go.build(output, join(workFolder, LISTING));
  const [listing, vetting] = isTestTarget(target) && build.checksBeside && !direct ? [go.list(), go.vet()] : [];
  // Their errors count only if the code compiles.
  await Promise.allSettled([building, listing, vetting]);
  if (!(await building)) return failureOf(build, overlay, go);
  if (!isTestTarget(target)) return { paths: go.list().then((listed) => buildPaths(listed, go.env)) };
  const listed = await (listing ?? go.list(direct && PLAN_FLAGS));
  const paths = buildPaths(listed, go.env);
  return check({ ...paths, isVetted: (await direct?.learn(listed, paths)) ?? false }, vetting);
}

function failureOf(build: Build, { replace, hasSystemFiles }: Overlay, go: GoCommand): FailedBuild {
  const { target, entry, toolchain, module, workFolder } = build;
  const said = readFileSync(join(workFolder, LISTING), 'utf8');
  return {
    listForLinux: () => go.listForLinux(),
    compilesForLinux: () => go.compilesForLinux(),
    root: target.root,
    moduleFolder: target.moduleFolder,
    requires: module.requires.map(({ path }) => path),
    packages: target.kind === 'labs' ? calledPackages(target, entry) : [],
    module: module.prefix,
    wantedGo: module.wantedGo,
    toolchain,
    outside: go.outside,
    unoffered: go.unoffered,
    hasSystemFiles,
    replace: { ...replace, ...go.library },
    output: isNative(target) ? withRealPaths(said, target.root) : withoutListing(said),
  };
}
