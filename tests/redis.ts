import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { createServer } from 'node:net';

export function hasRedis(): boolean {
  try {
    execFileSync('redis-server', ['--version']);
    return true;
  } catch {
    return false;
  }
}

export function freePort(): Promise<number> {
  const server = createServer();
  return new Promise((resolve) => {
    server.listen(0, '127.0.0.1', () => {
      const { port } = server.address() as { port: number };
      server.close(() => resolve(port));
    });
  });
}

/** Starts a Redis that saves nothing, and gives the options that name it. The caller kills the process. */
export async function startRedis(cwd: string): Promise<{ redis: ChildProcess; queue: string[] }> {
  const port = await freePort();
  const redis = spawn('redis-server', ['--port', `${port}`, '--bind', '127.0.0.1', '--save', ''], { cwd });
  await new Promise((resolve) => redis.stdout.on('data', (text) => /Ready to accept/.test(text) && resolve(text)));
  return { redis, queue: ['--redis', `redis://127.0.0.1:${port}`] };
}
