import { appendFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { handout2026 } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';

const ONE_RUN = ['--seeds', '1', '--jobs', '1'];
const HANDOUT = ['--course', 'handout'];

/** A member that goes on after Kill, and takes its time to hand over a decree. */
const LATE_MEMBER = `
func (m *Member) Kill() {}

func (m *Member) Decide(text interface{}) (int, int, bool) {
	go func() {
		time.Sleep(40 * time.Millisecond)
		m.out <- Decree{7, text}
	}()
	return 0, 0, false
}
`;

const TEST_OF_KILL = `
func TestKilled(t *testing.T) {
	var board wire.Board
	board.Connect(0, 0)
	out := make(chan Decree)
	member := Convene(0, out, []*wire.Line{board.Line(0)})
	member.Decide("late")
	member.Kill()
	t.Fatalf("decree %d is out of order", (<-out).Number)
}
`;

describe.skipIf(!hasGo() || whyNoNativeMachine())('the last moments', () => {
  const council = folderWith({});
  const inCouncil = async (...words: string[]) => (await labs([...words, ...HANDOUT], { cwd: council })).stdout;
  beforeAll(() => {
    cpSync(packagePath('tests', 'go', 'council'), council, { recursive: true });
    appendFileSync(join(council, 'council', 'council.go'), LATE_MEMBER);
    appendFileSync(join(council, 'council', 'council_test.go'), TEST_OF_KILL);
  });

  test('have the crash, and the stack with which the killed instance has applied an entry', async () => {
    const moments = /crash server 0\n.* #(\d+) +server 0 +\(a killed instance\) applies index 7\n.*m\.out <- Decree\{7/;
    await inCouncil('test', 'TestKilled', ...ONE_RUN);
    const explanation = await inCouncil('explain');
    const [, event] = moments.exec(explanation) ?? [];
    expect(explanation).toMatch(moments);
    expect(explanation).toMatch(new RegExp(`^next: .* --at ${event}$`, 'm'));
    expect(await inCouncil('explain', '--at', event)).toMatch(/a killed instance.*\n +applies at \S+council\.go/);
  });

  test('of a crash in a handler lead to the event of the sender, and have the place of the report', async () => {
    const [, place] = /(council\.go:\d+):\d+: error/.exec(await inCouncil('test', 'TestPanics', ...ONE_RUN)) ?? [];
    const explanation = await inCouncil('explain');
    expect(explanation).toMatch(new RegExp(`^\\S*${place}:\\d+: error`, 'm'));
    const [, token, event] = /^next: .*explain (\S+) .*--at (\d+)$/m.exec(explanation) ?? [];
    expect(await inCouncil('explain', token, '--at', event)).toMatch(/go m\.order\(to, /);
  });

  test('of a service have the wrong answer, and the last write of the store', async () => {
    const cwd = handout2026({ 'kvraft1/server.go': ['kv.store.Get(args.Key)', 'kv.store.Get("")'] });
    const { stdout } = await labs(['test', 'TestBasic4B', ...HANDOUT, ...ONE_RUN], { cwd });
    expect(stdout).toMatch(/store\["k0"\] none → .* \[store\.go:\d+\].*server \d answers client 0’s get\("k0"\)/s);
  });

  test('have the branch of a handler that has left the term of its reply at 0', async () => {
    const cwd = handout2026({
      'raft1/election.go': [
        'rf.becomeFollower(args.Term)',
        'rf.becomeFollower(args.Term)\nreturn',
        'if reply.Term > rf.currentTerm {',
        'if !reply.VoteGranted {\nrf.currentTerm = reply.Term\nrf.persist()',
      ],
    });
    const { stdout } = await labs(['explain', '3A/initial-election@1v9'], { cwd });
    expect(stdout).toMatch(/replies \{Term: 0, VoteGranted: false\}.*\n.*: if args\.Term > rf\.currentTerm \{ → yes/);
  });
});
