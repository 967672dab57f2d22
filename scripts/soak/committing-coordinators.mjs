// Correct designs of MapReduce whose workers publish no file, written as changes of the Go reference (`changeFiles`).

const REPORTS_ITS_FILES = [
  '\t\tswitch next.Kind {',
  '\t\tmade = map[string]string{}\n\t\tswitch next.Kind {',
  '\t\ttask = next\n',
  '\t\ttask = next\n\t\ttask.Files = made\n',
  'func runMap(',
  'var made map[string]string\n\nfunc runMap(',
];

const TASK_WITH_FILES = ['\tNReduce int\n', '\tNReduce int\n\tFiles map[string]string\n'];
const COMPLETE = 'func (c *Coordinator) complete(task Task) {\n';

/** Workers write temporary files, a line at a time, and the coordinator renames them. */
export const COORDINATOR_RENAMES = {
  'mr/rpc.go': TASK_WITH_FILES,
  'mr/worker.go': [
    ...REPORTS_ITS_FILES,
    'bufio.NewWriter(file)',
    'bufio.NewWriterSize(file, 1)',
    'check(os.Rename(file.Name(), name))',
    'made[name] = file.Name()',
  ],
  'mr/coordinator.go': [
    COMPLETE,
    `${COMPLETE}\tfor name, temporary := range task.Files {\n\t\tos.Rename(temporary, name)\n\t}\n`,
  ],
};

/** Workers write no file. Map output travels through the coordinator, which also writes the job's output. */
export const OUTPUT_IN_MESSAGES = {
  'mr/rpc.go': TASK_WITH_FILES,
  'mr/worker.go': [
    ...REPORTS_ITS_FILES,
    '\t"sort"\n',
    '\t"sort"\n\t"strings"\n',
    '\twrite(',
    '\tkeep(',
    'content, err := os.ReadFile(intermediateName(number, task.Number))\n\t\tcheck(err)',
    'content := []byte(task.Files[intermediateName(number, task.Number)])',
    'func intermediateName(',
    `func keep(name string, content func(io.Writer)) {
	var text strings.Builder
	content(&text)
	made[name] = text.String()
}

func intermediateName(`,
  ],
  'mr/coordinator.go': [
    '\t"log"\n',
    '\t"io"\n\t"log"\n',
    'type state int\n',
    'type state int\n\nvar mapOutput = map[string]string{}\n',
    COMPLETE,
    `${COMPLETE}	for name, text := range task.Files {
		if task.Kind == Map {
			mapOutput[name] = text
		} else {
			write(name, func(w io.Writer) { io.WriteString(w, text) })
		}
	}
`,
    '\t\t\tc.lend(',
    `			next.Files = map[string]string{}
			for mapTask := range c.maps {
				name := intermediateName(mapTask, number)
				next.Files[name] = mapOutput[name]
			}
			c.lend(`,
  ],
};
