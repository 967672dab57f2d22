import { cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { RandomStream } from '../../../../src/base/random.ts';
import { World } from '../../../../src/harness/world.ts';
import { layOut } from '../../../../src/labs/mapreduce/cluster.ts';
import { findLabTree, type LabTree } from '../../../../src/languages/go/build/go-target.ts';
import { loadGo } from '../../../../src/languages/go/build/load-go.ts';
import { GoHost } from '../../../../src/languages/go/wasm/go-host.ts';
import { readBundle } from '../../../../src/runner/submission/read-bundle.ts';
import { hasGo } from '../../../go/has-go.ts';

const SEED = process.env.LABS_TEST_SEED ?? '1';

/** Types with methods of all kinds, as a Go file. */
function writeReceivers(seed: string, count: number): string {
  const random = new RandomStream(seed, 'method sets');
  const pick = (...choices: string[]) => choices[random.int(0, choices.length - 1)] as string;
  const types = Array.from({ length: count }, (_, index) => {
    const name = `${pick('T', 'T', 'T', 'T', 't')}${index}`;
    const methods = Array.from({ length: random.int(1, 4) }, (_, number) => {
      const receiver = pick('', '*');
      const argument = pick('int', '*Entry', 'Entry', '*Entry', 'hidden', '*hidden', '[]hidden', 'error');
      const reply = pick('*int', '*Entry', '*Entry', '**Entry', '*[]Entry', '*hidden', 'Entry', '[]int');
      const parameters = pick(...Array(5).fill(`a ${argument}, r ${reply}`), `a ${argument}`, '');
      const result = pick(...Array(6).fill('(e error)'), '(n int)', '(n int, e error)', '');
      return `func (${receiver}${name}) ${pick('M', 'M', 'M', 'M', 'm')}${number}(${parameters}) ${result} { ${result && 'return'} }\n`;
    });
    return { declaration: `type ${name} struct{}\n${methods.join('')}`, value: `${pick('&', '&', '')}${name}{}` };
  });
  const values = [...types.map(({ value }) => value), 'func() {}', '[]int{}', 'new(interface{})'];
  return `package mr

type hidden struct{}

${types.map(({ declaration }) => declaration).join('\n')}
var receivers = []interface{}{
${values.map((value) => `\t${value},\n`).join('')}}
`;
}

describe.skipIf(!hasGo())(
  'what the labs have in the place of encoding/gob and net/rpc does what the originals do',
  () => {
    test(`with messages and method sets of seed ${SEED}`, async () => {
      const folder = mkdtempSync(join(tmpdir(), 'labs-go-'));
      cpSync(join(import.meta.dirname, '../../../go/originals'), folder, { recursive: true });
      writeFileSync(join(folder, 'mr', 'receivers.go'), writeReceivers(SEED, 1_000));
      const host = new GoHost(readBundle(await loadGo(findLabTree(folder) as LabTree, 'mapreduce')));
      const lines: string[] = [];
      const world = new World({ seed: 1, host, onLog: ({ text }) => lines.push(text) });
      const files = layOut(world, {}).folder;
      world.observers.add(files);
      world.observers.add({ onExit: (_node, exitCode) => lines.push(`exit code ${exitCode}`) });
      const options = { files: [SEED], nReduce: 2_000 };
      world.boot(world.addNode({ name: 'coordinator', program: 'coordinator', options }));
      await world.run(() => world.sleep(10_000));
      host.close();
      const said = lines.filter((line) => !/^(labgob|\d{4}\/.*rpc\.Register)/.test(line));
      const counts = said.flatMap((line) => /^(?:sent|registered) (\d+) refused (\d+)$/.exec(line)?.slice(1) ?? []);
      expect(said.slice(0, -3).join('\n')).toBe('');
      expect(counts.map((count) => Number(count) > 100)).toEqual([true, true, true, true]);
    });
  },
);
