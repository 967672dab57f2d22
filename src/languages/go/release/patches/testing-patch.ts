import type { MachineName } from '../../../../testkit/lab-test/original.ts';
import type { GoLibrary } from './go-library.ts';

const TESTING = 'testing/testing.go';
const PRINTING = ['testing', 'fuzz', 'example'];
const PRINTS = [
  [/\bfmt\.Print(f|ln|)\(/g, 'fmt.Fprint$1(labsOutput(), '],
  [/\b(w: +)os\.Stdout\b/g, '$1labsOutput()'],
  [/os\.Stderr(?=, "testing: warning: no tests to run)/g, 'labsOutput()'],
] as const;

/** The variables of the flags that decide how much of a test runs. */
const CHOOSING_FLAGS =
  /^\t(match|skip|matchList|matchFuzz|short|count|failFast|cpuListStr|isFuzzWorker) +\*(string|bool|uint)\b/gm;

/**
 * Package testing tells the machine its output and its results, by a call that printing cannot imitate
 * (`src/languages/go/wasm/machine/test-reports.ts`).
 *
 * @param tellsSubtests true to report the results of subtests, too.
 */
export function testing(library: GoLibrary, machine: MachineName, tellsSubtests = false): void {
  library.find(TESTING, /\bw: +os\.Stdout\b/, 'writer of the tests');
  const runner = machine === 'native' ? 'run_example' : 'run_example_wasm';
  for (const file of [...PRINTING, runner].map((name) => `testing/${name}.go`))
    for (const [pattern, replacement] of PRINTS)
      if (library.read(file).search(pattern) >= 0) library.replace(file, pattern, 'print', replacement);
  library.prepend(TESTING, 'common.log', ({ parameters: [, isError = 'false'] }) => `$this.labsLog($1, ${isError})`);
  library.prepend(TESTING, 'common.Fail', '$this.labsFail()');
  library.prepend(TESTING, 'common.SkipNow', 'labsSkip()');
  library.prepend(TESTING, 'T.report', '$this.labsResult()');
  library.prepend('testing/fuzz.go', 'F.report', '$this.labsResult()');
  const example = /\b(\w+) = (\w+)\.processRunResult\(.*/;
  library.replace(`testing/${runner}.go`, example, 'result of an example', '$&; labsResult($2.Name, !$1, false)');
  library.replace(TESTING, /^type M struct \{/m, 'type M', '$& labsIsMain bool;');
  library.replace(TESTING, /\breturn &M\{/, 'new M', '$& labsIsMain: labsStart(),');
  const success = /\b(\w+)\.stopAlarm\(\)/;
  library.replace(TESTING, success, 'end of the tests', '$&; if $1.labsIsMain { labsReport("done") }');
  const flags = [...`${library.read(TESTING)}${library.read('testing/fuzz.go')}`.matchAll(CHOOSING_FLAGS)];
  library.add(
    'testing/labs.go',
    reports(
      machine,
      flags.map(([, name, type]) => `${name} = new(${type})`),
      tellsSubtests,
    ),
  );
}

/** The end of the imports, and `labsReport`. The native one is in `src/languages/go/release/guest/native/testing`. */
const WASM_HOST = `; "syscall/js")

var labsProcess = js.Global().Get("process")

func labsReport(words ...interface{}) js.Value { return labsProcess.Call("labsReport", words...) }`;

/** @param detachments statements after which package flag no longer reaches a variable. */
function reports(machine: MachineName, detachments: readonly string[], tellsSubtests: boolean): string {
  const isTold = tellsSubtests ? 'c.level >= 1' : 'c.level == 1';
  return `package testing

import ("io"; "os"; "runtime"; "runtime/debug"; "strings"${machine === 'wasm' ? WASM_HOST : ')'}

type labsWriter struct{}

func (labsWriter) Write(b []byte) (int, error) { labsReport("output", string(b)); return len(b), nil }

func labsOutput() io.Writer {
	if fd := os.Stdout.Fd(); fd != 1 && fd != 2 { return os.Stdout }
	return labsWriter{}
}

func labsStart() bool {
	var pc [1]uintptr
	runtime.Callers(3, pc[:])
	if caller, _ := runtime.CallersFrames(pc[:]).Next(); caller.Function != "main.main" { return false }
	if pinned := labsReport("start"); pinned.Truthy() {
		words := strings.Split(pinned.String(), "\\n")
		${detachments.join('; ')}
		*match, *count, os.Args = words[0], 1, words[1:]
	}
	return true
}

func (c *common) labsLog(text string, isError bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	frame := c.frameSkip(3)
	// A variable for the kind would be allocated, and other memory would give a seed another run.
	if isError { labsReport("error", text, frame.File, frame.Line) } else { labsReport("log", text, frame.File, frame.Line) }
}

func (c *common) labsFail() {
	if ${isTold} && labsReport("fail", c.name).Truthy() { labsReport("stack", string(debug.Stack())) }
}

func labsSkip() { labsReport("skipping", string(debug.Stack())) }

func (c *common) labsResult() {
	if ${isTold} { labsResult(c.name, c.Failed(), c.Skipped()) }
}

func labsResult(name string, failed, skipped bool) {
	if failed { labsReport("fail", name) } else if skipped { labsReport("skip", name) } else { labsReport("pass", name) }
}
`;
}
