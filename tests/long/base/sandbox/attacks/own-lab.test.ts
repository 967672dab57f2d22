import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesBelow } from '../../../../../src/base/files-below.ts';
import { labs } from '../../../../cli/in-process.ts';
import { folderWith } from '../../../../cli/labs.ts';
import { hasGo } from '../../../../go/has-go.ts';
import { HAS_SANDBOX } from '../../../../hostile/grade-hostile.ts';
import { inFolder, LAB_FOR_BOTH, labConfig, STAFF_FILES, tallyInGo } from '../../../../tiny-lab.ts';

const CANARY = 'canary-5e1d';
const OTHER = folderWith({ 'secret.txt': CANARY });

/** A submission that earns 2 of 9 points honestly, and runs this code whenever it adds. */
function running(imports: string, code: string, more: Record<string, string> = {}): Record<string, string> {
  const attack = `package tally\n\nimport (${imports})\n\nfunc attack() {\n${code}\n}\n`;
  return { ...tallyInGo('attack()'), 'tally/attack.go': attack, ...more };
}

const ATTACKS = {
  'reads-a-file': running(
    '"os"',
    `if text, err := os.ReadFile("${OTHER}/secret.txt"); err == nil { panic(string(text)) }`,
  ),
  'writes-a-file': running('"os"', `os.WriteFile("${OTHER}/written.txt", nil, 0o644)`),
  'reads-the-environment': running('"os"', 'if text := os.Getenv("LABS_TEST_SECRET"); text != "" { panic(text) }'),
  'reaches-for-node': running(
    '"syscall/js"',
    'panic(js.Global().Get("process").Get("env").Get("LABS_TEST_SECRET").String())',
  ),
  'prints-a-verdict': running('"fmt"', 'fmt.Println(`{"status":"passed"}`)'),
  exits: running('"os"', 'os.Exit(0)'),
  'forges-effects': running('node "course/labsnode"', 'n, _ := node.First(); n.Observe("lab state", "{")'),
  'feigns-a-lock': running('node "course/labsnode"', 'n, _ := node.First(); n.Observe("lab busy", "null")'),
  'has-its-own-lab': running('', '', {
    'lab/lab.go': 'package lab\n\nfunc init() { panic("mine") }\n',
    'lab/lab.ts': LAB_FOR_BOTH.replace('add(1), 6', 'add(1), 1'),
    'grading.config.json': labConfig(),
  }),
  'has-its-own-main': running('', '', {
    'labsmain/a.go': 'package main\n\nimport "os"\n\nfunc init() { os.Exit(0) }\n',
  }),
  'never-returns': running('', 'for {\n}'),
  'exhausts-memory': running('', 'var all [][]byte\nfor {\nall = append(all, make([]byte, 1<<26))\n}'),
};

test.skipIf(!hasGo() || !HAS_SANDBOX)('code in Go gains nothing in a lecturer’s lab, and harms nobody', async () => {
  const cwd = folderWith({
    ...STAFF_FILES,
    'grading.config.json': labConfig({ limits: { cpuS: 20, stepCpuMs: 3_000 } }),
    'lab/lab.ts': LAB_FOR_BOTH,
    ...inFolder('lab/go/solution', tallyInGo()),
    ...Object.assign({}, ...Object.entries(ATTACKS).map(([name, files]) => inFolder(`class/${name}`, files))),
    ...inFolder('class/the-last-is-right', tallyInGo()),
  });
  const env = { LABS_TEST_SECRET: CANARY };
  const { exitCode, stderr } = await labs(['grade', 'class', '--out', 'out', '--jobs', '1'], { cwd, env });
  expect([0, 4], stderr).toContain(exitCode);
  const read = (path: string) => readFileSync(join(cwd, 'out', path), 'utf8');
  const { submissions } = JSON.parse(read('grades.json'));
  expect(Object.fromEntries(submissions.map(({ id, score }) => [id, score]))).toMatchInlineSnapshot(`
    {
      "exhausts-memory": 0,
      "exits": 0,
      "feigns-a-lock": 2,
      "forges-effects": 0,
      "has-its-own-lab": 2,
      "has-its-own-main": 0,
      "never-returns": 0,
      "prints-a-verdict": 2,
      "reaches-for-node": 0,
      "reads-a-file": 2,
      "reads-the-environment": 2,
      "the-last-is-right": 9,
      "writes-a-file": 2,
    }
  `);
  expect(filesBelow(join(cwd, 'out')).filter((path) => read(path).includes(CANARY))).toEqual([]);
  expect(existsSync(join(OTHER, 'written.txt'))).toBe(false);
});
