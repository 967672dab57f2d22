import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { type Changes, changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';

const OWN_MAIN = {
  'mr/journal.go': 'package mr\n\nimport "log"\n\nvar Journal *log.Logger\n',
  'main/mrcoordinator.go': `package main

import ("log"; "os"; "6.824/mr")

func main() {
	mr.Journal = log.Default()
	for job := mr.MakeCoordinator(os.Args[1:], 10); !job.Done(); {}
}
`,
};
const DONE = 'func (c *Coordinator) Done() bool {';

describe.skipIf(!hasGo())('a student’s own main program of MapReduce', () => {
  const screenFor = async (changes: Changes) =>
    (await labs(['test', '1/job-count', '--seeds', '1', '--jobs', '1'], { cwd: changedReference(changes) })).stdout;

  test('is named if our test fails', async () => {
    const screen = await screenFor({ ...OWN_MAIN, 'mr/coordinator.go': [DONE, `${DONE}\nJournal.Print("asked")`] });
    expect(screen).toMatch(/own main programs instead of main.mrcoordinator\.go, whose code differs from MIT’s/);
  });

  test('is named to the staff who grade it', async () => {
    const cwd = folderWith({
      'grading.config.json':
        '{ "version": 1, "seeds": 1, "parts": { "1": { "points": 1, "tests": { "1/job-count": 1 } } } }',
    });
    cpSync(changedReference(OWN_MAIN), join(cwd, 'class', 'ann'), { recursive: true });
    cpSync(changedReference({}), join(cwd, 'class', 'bob'), { recursive: true });
    const { stderr } = await labs(['grade', 'class', '--parts', '1', '--jobs', '1', '--allow-weaker-sandbox'], { cwd });
    expect(stderr).toMatch(/main programs instead of those of ann, which differ from MIT’s;/);
  });

  test('is not named if our test passes', async () => {
    const screen = await screenFor(OWN_MAIN);
    expect(screen).toContain('1 passed');
    expect(screen).not.toContain('main programs');
  });
});
