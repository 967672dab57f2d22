// npm run bench -- go-test FOLDER… runs the tests of Go packages with `go test` and with `labs go test`, both built
// beforehand. It compares the real time of the first, which mostly sleeps, with the CPU time of the second: its time on one
// core. The tester of 2026 needs its `make raft1-build` first.
import { spawnSync } from 'node:child_process';
import { packagePath } from '../dist/base/package-path.js';

/** The verdicts of a command that prints the events of `go test -json`, and its times with those of its children. */
function measure(cwd, ...words) {
  const startMs = performance.now();
  const options = { cwd, encoding: 'utf8', maxBuffer: 2 ** 29, env: { ...process.env, GOTOOLCHAIN: 'local' } };
  const { stdout } = spawnSync('sh', ['-c', '"$@"; times', 'sh', ...words], options);
  const times = [...stdout.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  const events = (stdout.match(/^\{.*/gm) ?? []).map((line) => JSON.parse(line));
  return {
    realS: (performance.now() - startMs) / 1_000,
    cpuS: times.reduce((sum, [, minutes, seconds]) => sum + 60 * minutes + Number(seconds), 0),
    verdicts: new Map(events.flatMap(({ Test, Action }) => (Test && /pass|fail/.test(Action) ? [[Test, Action]] : []))),
  };
}

export async function run(folders) {
  const real = ['go', 'test', '-json', '-vet=off', '-count=1'];
  const simulated = [process.execPath, packagePath('bin', 'labs.js'), 'go', 'test', '-json', '-jobs', '1'];
  for (const folder of folders.length > 0 ? folders : [packagePath('reference', 'go', 'src', 'raft')]) {
    // A test that begins builds the programs that it starts, too.
    for (const command of [real, simulated]) measure(folder, ...command, '-timeout', '1ms');
    const [theirs, ours] = [real, simulated].map((command) => measure(folder, ...command));
    const same = [...theirs.verdicts].filter(([name, verdict]) => ours.verdicts.get(name) === verdict);
    const times = `go test ${theirs.realS.toFixed(1)} s, labs go test ${ours.cpuS.toFixed(1)} s`;
    const ratio = (theirs.realS / ours.cpuS).toFixed(1);
    console.log(`${folder}: ${times}, ratio ${ratio}; ${same.length} of ${theirs.verdicts.size} verdicts agree`);
  }
}
