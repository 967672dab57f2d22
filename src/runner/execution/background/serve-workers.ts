import { renameSync, rmSync, statSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import type { IdleWorkers, WorkerRequest } from '../idle-workers.ts';
import type { Worker } from '../worker-process.ts';
import { type Greeting, HEARTBEAT_MS, onLines, sendLine } from './protocol.ts';

/**
 * Lends workers to the commands that connect to a socket.
 *
 * @param restMs time without a connection after which it ends. It also ends when the socket is gone, or is another process's.
 */
export async function serveWorkers(path: string, workers: IdleWorkers, restMs: number): Promise<void> {
  const connections = new Set<Socket>();
  let usedAtMs = Date.now();
  const server = createServer((socket) => {
    connections.add(socket);
    socket.on('close', () => {
      connections.delete(socket);
      usedAtMs = Date.now();
    });
    lend(socket, workers);
  });
  // A server removes the path at which it has listened when it closes, even if that is a successor's by then.
  const own = `${path.slice(0, -'.sock'.length - 8)}-${process.pid}`;
  rmSync(own, { force: true });
  await new Promise<void>((resolve) => server.listen(own, resolve));
  const { ino } = statSync(own);
  renameSync(own, path);
  const isReachable = () => statSync(path, { throwIfNoEntry: false })?.ino === ino;
  await new Promise<void>((resolve) => {
    const beat = setInterval(() => {
      for (const socket of connections) socket.write('\n');
      if (connections.size > 0 || (isReachable() && Date.now() - usedAtMs < restMs)) return;
      clearInterval(beat);
      resolve();
    }, HEARTBEAT_MS);
  });
  if (isReachable()) rmSync(path, { force: true });
  server.close();
  workers.close();
}

function lend(socket: Socket, workers: IdleWorkers): void {
  let worker: Worker | undefined;
  const send = (value: object) => sendLine(socket, value);
  send({ pid: process.pid, idleCount: workers.idleCount } satisfies Greeting);
  onLines(socket, (value) => {
    if (worker === undefined) worker = workers.take(value as WorkerRequest);
    else void worker.exchange(value, send).then(send);
  });
  socket.on('close', () => worker?.close());
}
