import { expect, test } from 'vitest';
import { FILE_CALLS, PROCESS_CALLS } from '../../../../src/languages/go/wasm/files/file-calls.ts';
import { FileSystem } from '../../../../src/languages/go/wasm/files/file-system.ts';
import { nodeFiles } from '../../../../src/languages/go/wasm/files/node-files.ts';
import { OPEN_FLAGS, ProcessFiles } from '../../../../src/languages/go/wasm/files/process-files.ts';
import type { JsValue } from '../../../../src/languages/go/wasm/js-values.ts';

const CREATE = OPEN_FLAGS.O_RDWR | OPEN_FLAGS.O_CREAT;

function smallFiles(): ProcessFiles {
  const capacity = { bytes: 100, names: 10, dropsContent: false };
  return new ProcessFiles(FileSystem.create({ capacity, isRoot: false }, 0));
}

test('a full file system refuses a write, and has room again when a removed file is closed', () => {
  const files = smallFiles();
  const [first, second] = [files.open('a', CREATE, 0o644), files.open('b', CREATE, 0o644)];
  files.write(first, new Uint8Array(80), undefined);
  files.system.unlink(files, 'a');
  expect(() => files.write(second, new Uint8Array(80), undefined)).toThrow('ENOSPC');
  files.close(first);
  expect(files.write(second, new Uint8Array(80), undefined)).toBe(80);
});

test.each<[string, (files: ProcessFiles, name: string) => void]>([
  ['folders', (files, name) => files.mkdir(name, 0o755)],
  ['names of one file', (files, name) => files.link('/dev/null', name)],
  ['removed files that are open', (files, name) => files.open(name, CREATE, 0) && files.system.unlink(files, name)],
])('the number of %s is limited', (_, make) => {
  const files = smallFiles();
  expect(() => {
    for (const name of 'abcdefghij') make(files, name);
  }).toThrow('ENOSPC');
});

test('a write far behind the end of a file takes no memory of a node', () => {
  const files = nodeFiles(0);
  expect(files.write(files.open('a', CREATE, 0o644), new Uint8Array(1), 2 ** 39)).toBe(1);
  expect(files.memoryBytes).toBeLessThan(10_000);
});

test('a copy has the open files of a program, and neither sees what the other writes', () => {
  const files = nodeFiles(0);
  const fd = files.open('a', CREATE, 0o644);
  files.write(fd, Uint8Array.of(1), undefined);
  const copy = files.copy();
  copy.write(fd, Uint8Array.of(2), 0);
  copy.write(fd, Uint8Array.of(3), undefined);
  const contents = [files, copy].map((each) => {
    const into = new Uint8Array(4);
    return [...into.subarray(0, each.read(fd, into, 0))];
  });
  expect(contents).toEqual([[1], [2, 3]]);
});

test('every system call answers nonsense with a value or an error of Linux', () => {
  const values: JsValue[] = [undefined, -1, 0, 100, 2 ** 53 - 1, '/', '..', 'a', new Uint8Array(3)];
  const files = nodeFiles(0);
  const calls = Object.values({ ...FILE_CALLS, ...PROCESS_CALLS }).filter((call) => typeof call === 'function');
  const triples = values.flatMap((a) => values.flatMap((b) => [0, CREATE].map((c) => [a, b, c, 0, 0, b])));
  const outcomes = new Set<string>();
  for (const args of triples) {
    for (const call of calls) {
      try {
        call.apply({ files }, args);
        outcomes.add('value');
      } catch (error) {
        outcomes.add((error as Error).name);
      }
    }
  }
  expect([...outcomes].sort()).toEqual(['FileError', 'value']);
});
