import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith, labs, reportedRuns } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';

/** Right in echo and ids; sends each broadcast only once. */
const IN_GO = packagePath('tests', 'glomers', 'go');

test('the delays of labs fuzz do not count against the targets', async () => {
  const { stdout, exitCode } = await labs(['replay', '3d/targets@1v9~delays.1', '--course', 'gossip-glomers']);
  expect(stdout).toMatch(/maximum (1,\d|[6-9])\d\d ms/);
  expect(exitCode).toBe(0);
});

describe.skipIf(!hasGo())('Gossip Glomers in Go', () => {
  const cwd = folderWith({});
  cpSync(IN_GO, cwd, { recursive: true });

  test('the folder says which course it is, and every run is the same twice', async () => {
    const { stdout, stderr, exitCode } = await labs(['test', '2/rush', '3b', '--check-determinism', '--jobs', '1'], {
      cwd,
    });
    expect(exitCode, stdout + stderr).toBe(0);
  });

  test('a command of Maelstrom takes a binary, and its failure leads to the line that sent only once', async () => {
    const bin = join(folderWith({}), 'maelstrom-broadcast');
    execFileSync('go', ['build', '-buildvcs=false', '-o', bin, '.'], { cwd });
    const flags = '-w broadcast --node-count 5 --time-limit 20 --rate 10 –-nemesis partition'.split(' ');
    const run = await labs(['maelstrom', 'test', '--bin', bin, '--reporter', 'json', ...flags], { cwd });
    const failure = reportedRuns(run).find(({ failure }) => failure !== null)?.failure;
    expect(JSON.stringify(failure)).toMatch(
      /n\d sent n\d only one message with \d+ in it: .*, which was lost in a partition/,
    );
    expect(run.exitCode).toBe(1);

    const replay = failure?.replay.replaceAll("'", '').split(' ').slice(2) ?? [];
    const explanation = (await labs(['explain', '--lines', '10', ...replay], { cwd })).stdout;
    expect(explanation).toMatch(/^✗ .* sends gossip \(message \d+\) to n\d; it is lost.*main\.go:\d+/ms);
    expect(explanation).toMatch(
      /depends on \(a guess\):\n {2}main\.go:\d+: if .* → yes\n( {6}.*\n)? {2}main\.go:\d+: send\(node\.\(string\)/,
    );
    // No raw message is shown: the field is named only by the source line that writes it.
    const withField = explanation.split('\n').filter((line) => line.includes('"src"'));
    expect(withField.filter((line) => !/^ +main\.go:\d+: json\.NewEncoder\(/.test(line))).toEqual([]);
  });

  test('a command of Maelstrom passes arguments on, and logs messages', async () => {
    const flags = '-w broadcast --node-count 2 --time-limit 2 --log-net-send --log-net-recv --jobs 1'.split(' ');
    const { stdout, exitCode } = await labs(['maelstrom', 'test', ...flags, '--', '--seeds=1,2', 'ä +@'], { cwd });
    expect(stdout).toContain('arguments ["--seeds=1,2" "ä +@"]');
    expect(stdout).toMatch(/gets: .*"arguments":\["--seeds=1,2","ä \+@"\]/);
    for (const verb of ['sends', 'gets']) {
      for (const type of ['init', 'init_ok', 'gossip']) expect(stdout).toMatch(new RegExp(`${verb}: .*"${type}"`));
    }
    expect(exitCode).toBe(0);
  });

  test.each([
    ['one message without end is told where', 'for id := 0; ; id++', '0', /^(?=.*by the thousand).*main\.go:\d+/s],
    ['thousands of different messages passes', 'for id := 0; id < 2000; id++', 'id', /1 passed/],
  ])('a program that sends %s', async (_what, loop, value, expected) => {
    const sends = `${loop} { send(self, fields{"type": "gossip", "msg_id": id, "message": ${value}}) }`;
    const code = readFileSync(join(IN_GO, 'main.go'), 'utf8').replace('case "init":', `$& self = got.Dest; ${sends};`);
    const { stdout } = await labs(['test', '1'], {
      cwd: folderWith({ 'echo/main.go': code, 'go.mod': 'module m\ngo 1.19' }),
    });
    expect(stdout).toMatch(expected);
  });

  test.skipIf(!HAS_SANDBOX)(
    'a class is graded in the sandbox, with several modules, a workspace, and scripts',
    async () => {
      const library = readFileSync(join(IN_GO, 'main.go'), 'utf8')
        .replace('package main', 'package node')
        .replace('func main', 'func Run');
      const folder = folderWith({
        'class/in-go/go.work': 'go 1.19\n\nuse (\n\t./broadcast\n\t./node\n)\n',
        'class/in-go/node/go.mod': 'module example.com/node\n\ngo 1.19\n',
        'class/in-go/node/node.go': library,
        'class/in-go/broadcast/go.mod': 'module broadcast\n\ngo 1.19\n',
        'class/in-go/broadcast/main.go': 'package main\n\nimport "example.com/node"\n\nfunc main() { node.Run() }\n',
      });
      cpSync(packagePath('reference', 'labs', 'glomers'), join(folder, 'class', 'in-typescript'), { recursive: true });
      const { stdout, stderr } = await labs(['grade', 'class', '--parts', '3b,3c', '--out', 'run', '--jobs', '1'], {
        cwd: folder,
      });
      const { submissions } = JSON.parse(readFileSync(join(folder, 'run', 'grades.json'), 'utf8'));
      expect(submissions, stdout + stderr).toMatchObject([
        { id: 'in-go', earned: 1 },
        { id: 'in-typescript', earned: 3 },
      ]);
    },
  );
});
