import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';

/** It needs an id in each message, and ends its lines in a write of their own, or with an argument not at all. */
const PROGRAM = readFileSync(packagePath('tests', 'glomers', 'go', 'main.go'), 'utf8')
  .replace(
    /json\.NewEncoder\(os\.Stdout\)\.Encode(.*)/,
    'line, _ := json.Marshal$1; os.Stdout.Write(line); if len(os.Args) == 1 { fmt.Println() }',
  )
  .replace('Src, Dest string', '$&; Id *int')
  .replace('switch got.Body["type"] {', '_ = *got.Id; $&');

test.skipIf(!hasGo())('a program in Go gets ids, and is told of a forgotten line end', async () => {
  const cwd = folderWith({ 'main.go': PROGRAM, 'go.mod': 'module m\ngo 1.19' });
  const command = 'maelstrom test -w broadcast --node-count 2 --time-limit 1 --jobs 1'.split(' ');
  expect((await labs(command, { cwd })).stdout).toContain('1 passed');
  expect((await labs([...command, 'forget'], { cwd })).stdout).toMatch(
    /n\d wrote invalid output: a message without a newline/,
  );
});
