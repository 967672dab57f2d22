import { GoNotes } from '../wasm/machine/go-note.ts';
import type { GoProcess, MachineObserver } from '../wasm/machine/go-process.ts';
import { NoteRecorder } from './note-recorder.ts';

/** Records a run in WebAssembly, whose notes it reads from the memory of the processes. */
export class MachineRecorder extends NoteRecorder implements MachineObserver {
  onTurn(process: GoProcess, nowMs: number): void {
    this.onPause();
    this.onRun(process, nowMs);
    let notes: GoNotes | undefined;
    process.onNote ??= (at) =>
      this.read(() => {
        if (notes !== undefined) return this.onNote(process, notes.textAt(at), notes.valuesAt(at));
        notes = new GoNotes(process, at);
        this.onStart(process, notes);
      });
  }
}
