// The originals of MapReduce need plugins and a shell, which `labs go test` lacks. They run in real time.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, cpSync, existsSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { processSession, usedCpuSeconds } from '../process-tree.mjs';

/** The Go tests have only the ten minutes of `go test`, and the script gives a program three at most. */
const REAL_LIMIT_S = 200;
const BUILD_CPU_LIMIT_S = 600;
const SAMPLE_MS = 500;

/** `test-mr.sh`, cut into its beginning and its tests, by the names of their ports; undefined if the handout lacks it. */
export function scriptOf(root) {
  const path = join(root, 'main', 'test-mr.sh');
  if (!existsSync(path)) return undefined;
  const [head, ...rest] = readFileSync(path, 'utf8').split(/^#{20,}$/m);
  const named = rest.map((text) => [/Starting ([\w ]+) test/.exec(text)?.[1].replaceAll(' ', '-'), text]);
  return { head, sections: new Map(named.filter(([name]) => name !== undefined)) };
}

/** Yields a verdict for each pair. */
export async function* runRealMapReduce({ scratch, cpuLimitS }, labTree, pairs) {
  const top = join(scratch, 'real');
  rmSync(top, { recursive: true, force: true });
  cpSync(labTree.moduleFolder, top, { recursive: true });
  const root = join(top, relative(labTree.moduleFolder, labTree.root));
  moveSocket(root, scratch);
  const log = join(scratch, 'output');
  for (const pair of pairs) {
    const { folder, build, test, passes } = commandsOf(root, pair.name);
    const built = await shell(build, { folder, log, cpuLimitS: BUILD_CPU_LIMIT_S, realLimitS: Infinity });
    if (built.exitCode !== 0) return yield* pairs.map((each) => [each, { status: 'not built' }]);
    const { isCutOff, output } = await shell(test, { folder, log, cpuLimitS, realLimitS: REAL_LIMIT_S });
    const reason = /^--- (?!FAIL).*|\S+_test\.go:\d+: .*|^panic: .*/m.exec(output)?.[0] ?? output.trim().slice(-160);
    if (isCutOff) yield [pair, { status: 'cut off' }];
    else yield [pair, passes(output) ? { status: 'passed' } : { status: 'failed', reason }];
  }
}

/** Until 2025 the socket has a fixed name, which two benchmarks would take from each other. */
function moveSocket(root, folder) {
  const sources = readdirSync(join(root, 'mr')).filter((name) => name.endsWith('.go'));
  const paths = [...sources.map((name) => join(root, 'mr', name)), join(root, 'main', 'test-mr.sh')];
  for (const path of paths.filter(existsSync)) {
    writeFileSync(path, readFileSync(path, 'utf8').replaceAll(/(\/var)?\/tmp\/(?=\d)/g, `${folder}/`));
  }
}

/** The commands for one test. They build only the plugins that it loads, and without the race detector. */
function commandsOf(root, name) {
  const script = scriptOf(root);
  const text = script?.sections.get(name) ?? goTestOf(root, name);
  const plugins = [...new Set(text.match(/\w+(?=\.so\b)/g))];
  const programs = readdirSync(join(root, 'main')).filter(
    (file) => /^mr\w+\.go$/.test(file) && (file !== 'mrsequential.go' || /mrsequential|mkCorrectOutput/.test(text)),
  );
  const build = [
    ...programs.map((file) => `(cd ../main && go build ${file})`),
    ...plugins.map((plugin) => `(cd ../mrapps && go build -buildmode=plugin ${plugin}.go)`),
    ...(script === undefined ? ['go test -c -vet=off -o mr.test'] : []),
  ].join(' && ');
  if (script === undefined) {
    const test = `./mr.test -test.run '^${name}$'`;
    return { folder: join(root, 'mr'), build, test, passes: (output) => /^PASS$/m.test(output) };
  }
  const test = script.head.replaceAll(/^.*go (build|clean).*$/gm, '') + text;
  const passes = (output) => /test: PASS$/m.test(output) && !/test: FAIL$/m.test(output);
  return { folder: join(root, 'main'), build, test, passes };
}

function goTestOf(root, name) {
  const functions = readFileSync(join(root, 'mr', 'mr_test.go'), 'utf8').split(/^func /m);
  return functions.find((text) => text.startsWith(`${name}(`));
}

/** Runs commands in a session of their own, and then kills what they have left behind. */
async function shell(commands, { folder, log, cpuLimitS, realLimitS }) {
  const env = { ...process.env, GOTOOLCHAIN: 'local', GOFLAGS: '-ldflags=-w' };
  const file = openSync(log, 'w');
  const child = spawn('bash', ['-c', commands], { cwd: folder, env, detached: true, stdio: ['ignore', file, file] });
  closeSync(file);
  const killAll = () => {
    for (const pid of processSession(child.pid)) {
      try {
        process.kill(pid, 'SIGKILL');
      } catch (error) {
        if (error.code !== 'ESRCH') throw error;
      }
    }
  };
  const endMs = Date.now() + realLimitS * 1000;
  let isCutOff = false;
  const sampler = setInterval(() => {
    isCutOff ||= processSession(child.pid).reduce((sum, pid) => sum + usedCpuSeconds(pid), 0) > cpuLimitS;
    if (isCutOff || Date.now() > endMs) killAll();
  }, SAMPLE_MS);
  process.once('exit', killAll);
  const [exitCode] = await once(child, 'exit');
  clearInterval(sampler);
  process.off('exit', killAll);
  killAll();
  return { exitCode, isCutOff, output: readFileSync(log, 'utf8') };
}
