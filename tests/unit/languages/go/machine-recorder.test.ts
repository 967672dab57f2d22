import { expect, test } from 'vitest';
import { HarnessBug, known } from '../../../../src/base/assert.ts';
import { MachineRecorder } from '../../../../src/languages/go/noted-run/machine-recorder.ts';

function afterNoteOf(process) {
  const recorder = new MachineRecorder(false);
  recorder.onTurn(process, 0);
  process.onNote(0);
  recorder.onPrint('still running\n');
  return recorder;
}

test('after an address outside of the memory, only the output is recorded', () => {
  const recorder = afterNoteOf({ roots: 64, instance: { view: new DataView(new ArrayBuffer(8)) } });
  expect(JSON.stringify(recorder.finish(1))).toContain('still running');
});

test('an error of ours is thrown at the end of the record, and not into the program', () => {
  const recorder = afterNoteOf({
    get instance() {
      return known(undefined, 'instance');
    },
  });
  // The first call may come from within the program, which takes any error for its own crash.
  expect(() => recorder.finish(1)).toThrow(HarnessBug);
  expect(() => recorder.finish(1)).toThrow('there is no instance');
});
