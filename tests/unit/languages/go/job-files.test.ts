import { expect, onTestFinished, test } from 'vitest';
import { ProtocolViolation } from '../../../../src/harness/nodes/protocol.ts';
import { World } from '../../../../src/harness/world.ts';
import { folderSection, workingFolderOf } from '../../../../src/languages/go/wasm/files/folder-section.ts';
import { JobFiles } from '../../../../src/languages/go/wasm/files/job-files.ts';
import { nodeFiles } from '../../../../src/languages/go/wasm/files/node-files.ts';
import { OPEN_FLAGS } from '../../../../src/languages/go/wasm/files/process-files.ts';
import { VmHost } from '../../../../src/languages/typescript/vm-host.ts';

const CREATE = OPEN_FLAGS.O_CREAT | OPEN_FLAGS.O_WRONLY;
const FD = 100;

/** A job whose workers are paused, so that the test makes their system calls. */
function job() {
  const host = new VmHost({ code: '', fileName: '' });
  onTestFinished(() => host.close());
  const world = new World({ seed: 1, host });
  const files = new JobFiles(world, { coordinatorFolder: 'mr', workerFolder: 'mr/tmp' });
  world.observers.add(files);
  const open = (flags = CREATE) => {
    const node = world.addNode({ name: 'worker', program: 'worker', options: {} });
    Object.assign(node, { isAlive: true, deferred: [] });
    const call = (name: string, ...args: unknown[]) => files.onRequest(node, 1, `os.${name}`, JSON.stringify(args));
    call('open', 'a', flags, 0o644);
    return { node, call, write: (text: string) => call('write', FD, btoa(text), null) };
  };
  return { world, files, open, elapse: (ms: number) => world.run(() => world.sleep(ms)) };
}

test('a worker that crashes in a write leaves the beginning of its bytes', async () => {
  const { world, files, open, elapse } = job();
  const { node, write } = open();
  write('x'.repeat(10_000));
  await elapse(5);
  world.stop(node);
  await elapse(50);
  expect(files.read('a')).toMatch(/^x{4000,5000}$/);
});

test('what two workers append at once is not mixed', async () => {
  const { files, open, elapse } = job();
  for (const letter of 'xy') open(CREATE | OPEN_FLAGS.O_APPEND).write(letter.repeat(100));
  await elapse(0.5);
  files.read('a');
  await elapse(5);
  expect(files.read('a')).toMatch(/^x{100}y{100}$/);
});

test('nonsense in a system call is an error of Linux, or the fault of its node', async () => {
  const values = [null, -1, 1, FD, 2 ** 39, '', '..', 'a', {}];
  const names = 'open read write getdents rename link bind connect ftruncate chdir constants toString'.split(' ');
  const { world, open, elapse } = job();
  for (const name of names) {
    for (const args of values.flatMap((a) => values.map((b) => [a, b, b]))) {
      const { node, call } = open();
      try {
        call(name, ...args);
      } catch (error) {
        expect(error).toBeInstanceOf(ProtocolViolation);
      }
      await elapse(3);
      world.stop(node);
    }
  }
});

test('a server can write where the student’s machine may have a folder, and nowhere else', () => {
  const section = folderSection({ path: 'raft', folders: ['history'] }).toString('latin1');
  const files = nodeFiles(0, workingFolderOf(`\0asm${section}`));
  for (const path of ['history/0', 'logs/0', '/ada/0', '../0/0', '/tmp/raft/0.log']) files.open(path, CREATE, 0);
  for (const path of ['none/0', '/tmp/none/0']) expect(() => files.open(path, CREATE, 0)).toThrow('ENOENT');
});
