import { describe, expect, test } from 'vitest';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { labs } from '../../cli/in-process.ts';
import { HAS_TERMINAL, inTerminal } from '../../cli/in-terminal.ts';
import { folderWith } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { planted } from '../failures/explain-bug.ts';
import { IN_TYPESCRIPT } from '../round/selfcheck/planted-bugs/bugs.ts';

/** Presses Ctrl-C once the spinner names the test, and returns the last screen as one line. */
async function interrupted(id: string, options: string, cwd: string): Promise<string> {
  const terminal = inTerminal(`labs test ${id} --seeds 1 ${options}`, { cwd, env: process.env });
  await terminal.sees(`(${id} is at `);
  terminal.type('\u0003');
  return (await terminal.screen()).join(' ');
}

test.runIf(HAS_TERMINAL)('a slow test of ours is named, and Ctrl-C shows its oldest open call', async () => {
  const cwd = folderWith({
    'kvsrv.ts': `export const makeKVServer = () => ({ rpc: {}, kill() {} });
const forever = () => new Promise(() => setInterval(() => new Array(1e6).fill(0).join(), 1));
export const makeClerk = () => ({ get: forever, put: forever });`,
  });
  expect(await interrupted('2/reliable-put', '--course 2026', cwd)).toMatch(
    /2\/reliable-put was stopped at [\d.]+ s of virtual time: clerk 0 has been in put\(.*\) since \d+ ms/,
  );
});

test.runIf(HAS_TERMINAL)('a failure is drawn before it is explained, and Ctrl-C then leaves its report', async () => {
  const { folder: cwd } = planted(new Map(IN_TYPESCRIPT).get('typescript/S17')!);
  const terminal = inTerminal('labs test shardkv/miss-change --seeds 1 --jobs 2 --course 2022', {
    cwd,
    env: process.env,
  });
  const drawn = await terminal.sees('explaining the failure; Ctrl-C skips');
  expect(drawn).toContain('error: clerk 0 has been waiting');
  // The course's verdict needs a run that is four times as long.
  expect(drawn).not.toContain('the course’s tests:');
  terminal.type('\u0003');
  await terminal.ended;
  const report = (await terminal.sees('next: labs explain')).replace(/.*(?=Interrupted)/s, '');
  expect(report).toMatch(/Interrupted.*error: clerk 0 has been waiting.*next: labs explain/s);
  expect(report).not.toMatch(/[✓✗] the course’s tests|tests miss|skipped test|points/);
});

describe.skipIf(!hasGo()).each(whyNoNativeMachine() ? ['wasm'] : ['native', 'wasm'])('on the machine %s', (machine) => {
  const cwd = folderWith({
    'grading.config.json': '{"version":1}',
    'go.mod': 'module school\n',
    'kv/kv.go': `package kv
import ("bytes"; "time")
func Get() { for data := make([]byte, 1<<20); ; time.Sleep(time.Millisecond) { bytes.ToUpper(data) } }
type Persister struct{}
func (p *Persister) Save(state, snapshot []byte) {}
`,
    'kv/kv_test.go': `package kv
import ("bytes"; "encoding/gob"; "testing"; "time")
func TestHang(t *testing.T) { Get() }
func takesTime(state []byte) bool {
	start := time.Now()
	new(Persister).Save(state, nil)
	return time.Since(start) > time.Millisecond
}
func TestSave(t *testing.T) {
	var log bytes.Buffer
	gob.NewEncoder(&log).Encode(make([]int, 100000))
	t.Log("encoded", takesTime(log.Bytes()), "copied", takesTime(log.Bytes()), "short", takesTime(log.Bytes()[:9000]))
}
`,
  });

  test.runIf(HAS_TERMINAL)('a slow test of the course is named, and Ctrl-C shows its open call', async () => {
    expect(await interrupted('kv/TestHang', `--course handout --machine ${machine}`, cwd)).toContain(
      's of virtual time: kv.TestHang (kv/kv_test.go:3) is waiting for its call of kv.Get (kv/kv.go:3).',
    );
  });

  test('saving a long log takes time, unless encoding it has', async () => {
    const { stdout } = await labs(['go', 'test', './kv', '-v', '-run', 'Save', '-machine', machine], { cwd });
    expect(stdout).toContain('encoded false copied true short false');
  });
});
