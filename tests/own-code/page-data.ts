import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect } from 'vitest';
import { known } from '../../src/base/assert.ts';
import { CodeOfRun } from '../../src/failures/own-code/code-of-run.ts';
import type { RunPageData } from '../../src/report/pages/run-page-data.ts';
import type { RunRecord } from '../../src/testkit/lab-test/observed-run/run-record.ts';
import { labs } from '../cli/in-process.ts';
import { folderWith } from '../cli/labs.ts';

export interface SeenRun {
  record: RunRecord;
  code: CodeOfRun;
}

export function dataIn(page: string): RunPageData {
  const [, packed = ''] = /id="data">([^<]*)</.exec(page) ?? [];
  return JSON.parse(gunzipSync(Buffer.from(packed, 'base64')).toString());
}

/** The data in the page that `labs explain` writes of a run that passes. */
export async function pageDataOf(token: string, cwd: string, env: Record<string, string> = {}): Promise<SeenRun> {
  const file = join(folderWith({}), 'run.html');
  const { exitCode, stdout, stderr } = await labs(['explain', token, '--html', file], { cwd, env });
  expect(exitCode, stdout + stderr).toBe(0);
  const { record, code } = dataIn(readFileSync(file, 'utf8'));
  return { record, code: new CodeOfRun(known(code, 'code of the run'), record) };
}

/** Name of a variable → the statement that wrote it last, after an event. */
export function writersIn({ code }: SeenRun, event: number, names: readonly string[]): Record<string, string> {
  const writerOf = (name: string) => {
    const [path = []] = code.variables.find(name);
    const change = code.variables.of(path).findLast(({ step }) => step.event <= event);
    const statement = code.statementAt(change?.site ?? -1);
    return statement === undefined ? 'nobody' : code.textOf(statement);
  };
  return Object.fromEntries(names.map((name) => [name, writerOf(name)]));
}
