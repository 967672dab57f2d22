/**
 * A connection to the background process borrows one worker. Each line is a value in JSON. The command sends a
 * `WorkerRequest` and then its messages, and gets an `Exchange` for each message, after any `ProgressMessage`s.
 * The first line that it gets is a `Greeting`. An empty line is a heartbeat.
 */
import type { Socket } from 'node:net';

export const HEARTBEAT_MS = 500;

export interface Greeting {
  pid: number;
  idleCount: number;
}

export function sendLine(socket: Socket, value: object): void {
  socket.write(`${JSON.stringify(value)}\n`);
}

/** Calls a function with each value that arrives. A line that is no JSON ends the connection. */
export function onLines(socket: Socket, onValue: (value: object) => void): void {
  let begun = '';
  socket.setEncoding('utf8').on('data', (text: string) => {
    const [first = '', ...others] = text.split('\n');
    const lines = [begun + first, ...others];
    begun = lines.pop() ?? '';
    try {
      for (const line of lines) if (line !== '') onValue(JSON.parse(line) as object);
    } catch {
      socket.destroy();
    }
  });
  // The event `close` follows.
  socket.on('error', () => {});
}
