import { EFFECT, type Effects, keptOutput, NOTE } from '../../../harness/nodes/effects/format.ts';
import { withoutHostFrames } from '../../../harness/realm/stack.ts';

const { stringify } = JSON;

/** Collects the effects of a step as one text, and the notes as another. */
export class Outbox implements Omit<Effects<void>, 'persist'> {
  #text = '';
  #notes = '';

  /** From now on every effect is noted with the stack that it comes from. Without this, effects cost nothing more. */
  notePlaces(): void {
    for (const name of Object.keys(EFFECT) as (keyof typeof EFFECT)[]) {
      const write: (...fields: never[]) => void = this[name];
      Object.assign(this, {
        [name]: (...fields: never[]) => {
          const stack = withoutHostFrames(String(new Error().stack));
          this.#notes += `${NOTE.place}${this.#text.length}\t${stringify(stack)}\n`;
          Reflect.apply(write, this, fields);
        },
      });
    }
  }

  take(): string {
    const text = this.#text;
    this.#text = '';
    return text;
  }

  takeNotes(): string {
    const notes = this.#notes;
    this.#notes = '';
    return notes;
  }

  send(to: number, rpcId: number, method: string, args: string): void {
    this.#text += `${EFFECT.send}${to}\t${rpcId}\t${method}\t${args}\n`;
  }

  reply(rpcId: number, value: string): void {
    this.#text += `${EFFECT.reply}${rpcId}\t${value}\n`;
  }

  setTimer(timerId: number, delayMs: number): void {
    this.#text += `${EFFECT.setTimer}${timerId}\t${delayMs}\n`;
  }

  clearTimer(timerId: number): void {
    this.#text += `${EFFECT.clearTimer}${timerId}\n`;
  }

  persistState(kept: number, rest: string): void {
    this.#text += `${EFFECT.persistState}${kept}\t${rest.length}\t${rest}\n`;
  }

  persistBoth(kept: number, rest: string, snapshot: string): void {
    this.#text += `${EFFECT.persistBoth}${kept}\t${rest.length}\t${snapshot.length}\t${rest}${snapshot}\n`;
  }

  apply(applyId: number, index: number, command: string): void {
    this.#text += `${EFFECT.apply}${applyId}\t${index}\t${command}\n`;
  }

  applySnapshot(applyId: number, index: number, term: number, snapshot: string): void {
    const text = String(snapshot).toWellFormed();
    this.#text += `${EFFECT.applySnapshot}${applyId}\t${index}\t${term}\t${text.length}\t${text}\n`;
  }

  returned(callId: number, value: string): void {
    this.#text += `${EFFECT.returned}${callId}\t${value}\n`;
  }

  role(term: number, isLeader: boolean): void {
    this.#text += `${EFFECT.role}${term}\t${isLeader ? 1 : 0}\n`;
  }

  observe(topic: string, value: string): void {
    this.#text += `${EFFECT.observe}${topic}\t${value}\n`;
  }

  request(requestId: number, operation: string, args: string): void {
    this.#text += `${EFFECT.request}${requestId}\t${operation}\t${args}\n`;
  }

  news(nodeId: number): void {
    this.#text += `${EFFECT.news}${nodeId}\n`;
  }

  exit(code: number): void {
    this.#text += `${EFFECT.exit}${code}\n`;
  }

  log(level: string, text: string): void {
    const kept = keptOutput(text, this.#notes.length);
    if (kept !== undefined) this.#notes += `${NOTE.log}${this.#text.length}\t${level}\t${stringify(kept)}\n`;
  }

  /** @param start the JSON of a `Start`. */
  start(start: string): void {
    this.#notes += `${NOTE.start}0\t${start}\n`;
  }

  error(description: string): void {
    this.#notes += `${NOTE.error}${this.#text.length}\t${description}\n`;
  }
}
