import { type Input, Output } from './streams.ts';

export interface ProcessParts {
  env: Record<string, string>;
  stdin: Input;
  stdout: Output;
  stderr: Output;
}

/** The modules of Node that only standalone programs get, by name. Files can be written, and stay empty. */
export function streamModules(process: ProcessParts): Record<string, unknown> {
  const readline = { createInterface: () => process.stdin.lines() };
  const write = (file: unknown, text: unknown) => void (file === 1 ? process.stdout : process.stderr).write(text);
  return {
    console,
    fs: {
      writeSync: write,
      writeFileSync: write,
      appendFileSync: write,
      createWriteStream: () => new Output(3, console.error),
      openSync: () => 3,
      closeSync: () => {},
      existsSync: () => false,
      mkdirSync: () => {},
    },
    os: { EOL: '\n', hostname: () => 'localhost', homedir: () => process.env.HOME, tmpdir: () => '/tmp' },
    readline,
    'readline/promises': readline,
  };
}
