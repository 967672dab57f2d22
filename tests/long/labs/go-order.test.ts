import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/labs.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

const run = (names: string, cwd: string) =>
  labs(`test ${names} --course 2022 --jobs 1 --no-race`.split(' '), { cwd }).then(
    ({ stdout, stderr }) => stdout + stderr,
  );

/** The coordinator announces each report, and notes it in the next statement. */
const ANNOUNCES_TOO_EARLY = `package mr

import "sync/atomic"

func announce() {
	var isNoted int32
	reports, checked := make(chan int, 1), make(chan int)
	go func() {
		checked <- 0
		<-reports
		if atomic.LoadInt32(&isNoted) == 0 {
			panic("a report is missing")
		}
		checked <- 0
	}()
	<-checked
	rest()
	reports <- 1
	atomic.StoreInt32(&isNoted, 1)
	<-checked
}
`;

describe.skipIf(!hasGo())('a goroutine that has been woken', () => {
  test('overtakes its waker in the tests that look for that, however it was woken, and in no test of the course', async () => {
    const module = changedReference({
      'mr/coordinator.go': ['\tc.serve()', '\tc.mu.Lock(); c.serve(); observe(); c.mu.Unlock()'],
      'mr/observe.go': `package mr
import ("fmt"; "6.824/conformance")
func observe() {
	ended := make(chan int)
	go func() {
		conformance.Overtakings(func(name string, value interface{}) { fmt.Printf("observed %s: %v;\\n", name, value) })
		close(ended)
	}()
	<-ended
}
`,
    });
    cpSync(packagePath('tests', 'go', 'conformance'), join(module, 'conformance'), { recursive: true });
    const observed = async (name: string) => (await run(`${name} --seeds 1 -v`, module)).match(/observed \S+: \w+/g);
    const [usual, drawn] = [await observed('1/wc'), await observed('1/partition')];
    expect(usual).toHaveLength(9);
    expect(usual?.filter((line) => !line.endsWith('false'))).toEqual([]);
    expect(drawn).toEqual(usual?.map((line) => line.replace('false', 'true')));
  });

  test('costs the point of such a test if it comes too early, and the report names the send', async () => {
    const module = changedReference({
      'mr/coordinator.go': ['next *Task) error {', 'next *Task) error {\n\tannounce()'],
      'mr/announce.go': ANNOUNCES_TOO_EARLY,
      'mr/rest.go': 'package mr\nimport "time"\nfunc rest() { time.Sleep(2 * time.Millisecond) }\n',
    });
    const send = readFileSync(join(module, 'mr/announce.go'), 'utf8').split('\n').indexOf('\treports <- 1') + 1;
    expect(await run('1/wc', module)).not.toContain('a report is missing');
    const screen = (await run('1/partition', module)).replaceAll(/\s+/g, ' ');
    expect(screen).toContain('a report is missing');
    expect(screen).toContain(`a goroutine that has just been woken runs between mr/announce.go:${send} and`);
  });
});
