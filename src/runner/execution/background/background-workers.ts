import { spawn } from 'node:child_process';
import { closeSync, openSync, readdirSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { childEnvironment } from '../../../base/child-environment.ts';
import { packagePath } from '../../../base/package-path.ts';
import type { WorkerRequest, WorkerSource } from '../idle-workers.ts';
import type { ProgressMessage } from '../messages.ts';
import type { Exchange, OnProgress, Worker } from '../worker-process.ts';
import { type Greeting, HEARTBEAT_MS, onLines, sendLine } from './protocol.ts';

/** The background process hangs if so many heartbeats in a row are missing. A clock would go on after Ctrl-Z. */
const MISSED_MAX = 6;
/** The same once it has answered. It sends no heartbeat while it passes on a large record. */
const MISSED_WHILE_BUSY_MAX = 60;
/** A new background process is tried so often, with these pauses. */
const [TRIES, PAUSE_MS] = [300, 10];

const GONE = { death: { description: 'the background process does not answer' } } as const;

/** The workers of the background process, which is started if there is none. If it fails, its workers seem to die. */
export class BackgroundWorkers implements WorkerSource {
  #greeting: Greeting | undefined;
  readonly #path: string;
  readonly #fallback: WorkerSource;
  #started: Promise<void> | undefined;
  #hasFailed = false;

  /** @param fallback lends all workers after a failure. */
  constructor(socketPath: string, fallback: WorkerSource) {
    this.#path = socketPath;
    this.#fallback = fallback;
  }

  get pid(): number | undefined {
    return this.#greeting?.pid;
  }

  get idleCount(): number | undefined {
    return this.#hasFailed ? this.#fallback.idleCount : this.#greeting?.idleCount;
  }

  take(request: WorkerRequest): Worker {
    if (this.#hasFailed) return this.#fallback.take(request);
    const borrowed = this.#connect().then((socket) => socket && this.#borrow(socket, request));
    return {
      exchange: async <Answer>(message: object, onProgress?: OnProgress) =>
        (await borrowed)?.exchange<Answer>(message, onProgress) ?? GONE,
      close: () => void borrowed.then((worker) => worker?.close()),
    };
  }

  async #connect(): Promise<Socket | undefined> {
    const socket = await tryConnecting(this.#path);
    if (socket !== undefined) return socket;
    // Whatever keeps it from starting, the command has workers of its own.
    await (this.#started ??= start(this.#path).catch(() => {}));
    const second = await tryConnecting(this.#path);
    this.#hasFailed ||= second === undefined;
    return second;
  }

  #borrow(socket: Socket, request: WorkerRequest): Worker {
    let answer: (value: object) => void = () => {};
    let missed = 0;
    const watch = setInterval(() => {
      if (++missed <= (this.pid === undefined ? MISSED_MAX : MISSED_WHILE_BUSY_MAX)) return;
      this.#hasFailed = true;
      // The next command starts another one, instead of waiting again.
      rmSync(this.#path, { force: true });
      socket.destroy();
    }, HEARTBEAT_MS);
    onLines(socket, (value) => {
      if ('pid' in value) this.#greeting = value as Greeting;
      else answer(value);
    });
    socket.on('data', () => {
      missed = 0;
    });
    socket.on('close', () => {
      clearInterval(watch);
      answer(GONE);
    });
    sendLine(socket, request);
    return {
      exchange: <Answer>(message: object, onProgress?: OnProgress) =>
        new Promise<Exchange<Answer>>((resolve) => {
          if (socket.destroyed) return resolve(GONE);
          answer = (value) =>
            'progress' in value ? onProgress?.(value as ProgressMessage) : resolve(value as Exchange<Answer>);
          sendLine(socket, message);
        }),
      close: () => socket.destroy(),
    };
  }
}

/** Starts a background process, and waits until it listens or has had its time. */
async function start(path: string): Promise<void> {
  const script = packagePath('dist', 'program', 'background-main.cjs');
  // A child inherits every descriptor that this process has inherited, such as a script's lock, unless it gets another one.
  const open = new Set(readdirSync('/dev/fd').map(Number));
  const nothing = openSync('/dev/null', 'r+');
  const child = spawn(process.execPath, [script, path], {
    cwd: '/',
    env: childEnvironment(),
    detached: true,
    stdio: Array.from({ length: Math.max(...open) + 1 }, (_, fd) => (open.has(fd) ? nothing : 'ignore')),
  });
  closeSync(nothing);
  child.on('error', () => {}).unref();
  for (let tries = 0; tries < TRIES && child.pid !== undefined && child.exitCode === null; tries++) {
    await sleep(PAUSE_MS);
    if ((await tryConnecting(path))?.destroy() !== undefined) return;
  }
}

function tryConnecting(path: string): Promise<Socket | undefined> {
  return new Promise((resolve) => {
    const socket = connect(path, () => resolve(socket)).once('error', () => resolve(undefined));
  });
}
