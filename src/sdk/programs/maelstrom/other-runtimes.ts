import { type ProcessParts, sleep } from './node-modules.ts';
import type { Output } from './streams.ts';
import { Readable } from './web-streams.ts';

/** The standard streams and the environment as Deno and Bun offer them. */
export function otherRuntimes({ stdin, stdout, stderr, env }: ProcessParts): Record<'Deno' | 'Bun', object> {
  const readable = new Readable(stdin[Symbol.asyncIterator]());
  const outputs = { stdout: fileOf(stdout), stderr: fileOf(stderr) };
  return {
    Deno: { ...outputs, stdin: { readable }, env: new Map(Object.entries(env)) },
    Bun: {
      ...outputs,
      stdin: { stream: () => readable },
      write: (file: OutputFile, chunk: Chunk) => file.write(chunk),
      env,
      sleep,
    },
  };
}

type Chunk = string | Uint8Array;

interface OutputFile {
  writeSync(chunk: Chunk): number;
  write(chunk: Chunk): Promise<number>;
  writer(): object;
}

function fileOf(output: Output): OutputFile {
  const writeSync = (chunk: Chunk): number => {
    output.write(chunk);
    return chunk.length;
  };
  return { writeSync, write: async (chunk) => writeSync(chunk), writer: () => ({ write: writeSync, flush() {} }) };
}
