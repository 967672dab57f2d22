import { beforeAll, describe, expect, test } from 'vitest';
import type { TestReport } from '../../../src/report/document.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, reportedRuns } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';

/** Each of these bodies passes with `go test`. */
const CORRECT = [
  ['TestDeep', 'deep stack', 'depth(1000000)'],
  [
    'TestMany',
    '50,000 goroutines',
    'never := make(chan int); for runtime.NumGoroutine() < 60000 { go wait(never); go wait(never); go wait(never) }',
  ],
  ['TestDevice', '/dev/zero', '_, err := os.Open("/dev/zero"); check(t, err)'],
  [
    'TestCaller',
    'runtime.Caller',
    '_, file, _, _ := runtime.Caller(0); _, err := os.Stat(path.Dir(file) + "/go.mod"); check(t, err)',
  ],
  [
    'TestBlockedWrite',
    'socket that blocks',
    `near, _ := connect(); near.SetWriteDeadline(time.Now().Add(time.Second))
    for i := 0; i < 16; i++ { if _, err := near.Write(make([]byte, 1<<20)); err != nil { return } }
    t.Fatal("no write has timed out")`,
  ],
];
const WRONG = [
  ['TestPanic', 'panic: stack overflow', 'panic("stack overflow: infinite recursion")'],
  ['TestNoFile', 'no such file', '_, err := os.Open("absent/file"); check(t, err)'],
  [
    'TestMuchTraffic',
    'wrong',
    `near, far := connect(); data := make([]byte, 1<<20)
    for i := 0; i < 6; i++ { go near.Write(data); time.Sleep(time.Second); io.ReadFull(far, make([]byte, len(data))) }
    t.Fatal("wrong")`,
  ],
];
const SOURCE = `package it
import ("io"; "net"; "os"; "path"; "runtime"; "testing"; "time")
func depth(n int) int { if n == 0 { return 0 }; return 1 + depth(n-1) }
func wait(c chan int) { <-c }
func check(t *testing.T, err error) { if err != nil { t.Fatal(err) } }
func connect() (near, far net.Conn) {
  listener, _ := net.Listen("tcp", "localhost:0")
  near, _ = net.Dial("tcp", listener.Addr().String())
  far, _ = listener.Accept()
  return
}
${[...CORRECT, ...WRONG].map(([name, , body]) => `func ${name}(t *testing.T) { ${body} }`).join('\n')}
`;

describe.skipIf(!hasGo())('on the WebAssembly machine', () => {
  let runs: TestReport[];
  const runOf = (name: string) => runs.find(({ title }) => title === name);

  beforeAll(async () => {
    const cwd = folderWith({ 'go.mod': 'module example.edu/it\n', 'it_test.go': SOURCE });
    const command = 'test --course handout --machine wasm --seeds 1 --jobs 1 --no-race --hints off --reporter json';
    runs = reportedRuns(await labs(command.split(' '), { cwd }));
  });

  test.each(CORRECT)('%s meets a limit, and has no verdict: %s', (name, limit) => {
    const failure = { message: expect.stringContaining(limit) };
    expect(runOf(name)).toMatchObject({ machine: 'wasm', status: 'inconclusive', earned: 0, failure });
  });

  test.each(WRONG)('%s meets none, and fails', (name, words) => {
    const failure = { message: expect.stringContaining(words) };
    expect(runOf(name)).toMatchObject({ status: expect.stringMatching(/failed|crashed/), failure });
  });
});
