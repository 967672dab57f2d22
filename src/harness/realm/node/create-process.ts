import { process as bare } from './bare-process.ts';
import { EventEmitter } from './events.ts';
import type { Surroundings } from './surroundings.ts';

const nowNs = (): number => Math.round(performance.now() * 1e6);

function hrtime([seconds, ns] = [0, 0]): [number, number] {
  const sinceNs = nowNs() - seconds * 1e9 - ns;
  return [Math.floor(sinceNs / 1e9), sinceNs % 1e9];
}

/** Each write becomes an entry of the log. It bypasses the console, which a program may have sent to this stream. */
function streamTo(log: (text: string) => void): object {
  return {
    isTTY: false,
    write(chunk: string | Uint8Array, ...rest: unknown[]): boolean {
      log((typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk)).replace(/\n$/, ''));
      const done = rest.at(-1);
      if (typeof done === 'function') queueMicrotask(() => done());
      return true;
    },
  };
}

export function createProcess({ env, bootMs, exit, log }: Surroundings): object {
  return Object.assign(new EventEmitter(), bare, {
    env,
    argv: ['node', '/program'],
    // Packages read these to choose between their code for Node and their code for browsers.
    version: '',
    versions: {},
    stdout: streamTo((text) => log('log', text)),
    stderr: streamTo((text) => log('error', text)),
    emitWarning: (warning: unknown) => log('warn', String(warning)),
    exit: (code = 0) => exit(code & 0xff),
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(nowNs()) }),
    uptime: () => (performance.now() - bootMs) / 1_000,
  });
}
