import { folderWith } from '../../cli/labs.ts';
import { Desk } from '../../desk.ts';

/** A course with one package. `handout` and `solution` have the right code, and `class` has the students'. */
export function courseWith({ tests, right, students, config = {} }): Desk {
  const source = (code: string) => `package box\n${code}\n`;
  const files = {
    'grading.config.json': JSON.stringify({ version: 1, handout: 'handout', studentFiles: ['box/box.go'], ...config }),
    'handout/go.mod': 'module school\n',
    'handout/box/box.go': source(right),
    'handout/box/box_test.go': source(tests),
    'solution/box/box.go': source(`${right}\n// For the staff only.`),
    ...Object.fromEntries(Object.entries(students).map(([id, code]) => [`class/${id}/box/box.go`, source(code)])),
  };
  return new Desk({}, folderWith(files));
}

/** `stuck` locks a mutex twice in two of three tests. */
export const DEADLOCK = {
  tests: `import "testing"
func TestAdd(t *testing.T) { if Add(1) != 1 { t.Fatal("wrong sum") } }
func TestEmpty(t *testing.T) {}
func TestSubtract(t *testing.T) { Add(-1) }`,
  right: 'func Add(n int) int { return n }',
  students: {
    stuck: 'import "sync"\nfunc Add(n int) int { var mu sync.Mutex; mu.Lock(); mu.Lock(); return n }',
    wrong: 'func Add(n int) int { return -n }',
  },
};

/** One test starts a program that no sandbox has. */
export const TOOL = {
  tests: `import ("os/exec"; "testing")
func TestEmpty(t *testing.T) {}
func TestFormatted(t *testing.T) { if err := exec.Command("no-such-formatter").Run(); err != nil { t.Fatal(err) } }`,
  right: '',
  students: { ann: '// Mine.' },
  config: { seeds: 3 },
};
