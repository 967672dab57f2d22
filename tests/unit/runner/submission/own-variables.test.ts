import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { variablesFor } from '../../../../src/runner/submission/own-variables.ts';
import { folderWith } from '../../../cli/labs.ts';

test.each([
  ['os.Getenv("VERBOSE"); topic := "TERM"', ['VERBOSE']],
  ['os.LookupEnv("TERM")', ['TERM']],
  ['name := "VERBOSE"; os.Getenv(name); os.Getenv("TERM")', ['TERM', 'VERBOSE']],
  ['name := "VERBOSE"; os.Getenv(name); topic := "TERM"', ['VERBOSE']],
  ['topic := "TERM" // of this process', []],
])('Go code with `%s` gets the variables %j', (code, names) => {
  vi.stubEnv('TERM', 'xterm');
  vi.stubEnv('VERBOSE', '1');
  onTestFinished(() => vi.unstubAllEnvs());
  expect(Object.keys(variablesFor([join(folderWith({ 'a.go': code }), 'a.go')]) ?? {}).sort()).toEqual(names);
});
