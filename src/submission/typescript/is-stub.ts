import { existsSync, readFileSync, statSync } from 'node:fs';
import { packagePath } from '../../base/package-path.ts';
import { orNothing } from '../or-nothing.ts';

const STUB_BYTES_MAX = 100_000;

/** Tells whether a lab's module is still as `labs init` wrote it. Comments and formatting do not count. */
export function isStub(path: string, lab: string): boolean {
  const stub = packagePath('templates', 'workspace', `${lab}.ts`);
  const read = (file: string) => readFileSync(file, 'utf8').replaceAll(/\/\/.*|[\s;,'"]/g, '');
  return existsSync(stub) && statSync(path).size < STUB_BYTES_MAX && orNothing(() => read(path)) === read(stub);
}
