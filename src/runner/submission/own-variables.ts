import { readFileSync, statSync } from 'node:fs';
import { sep } from 'node:path';
import { packagePath } from '../../base/package-path.ts';

/** Variables that would make a simulated program differ from machine to machine, or that Go's runtime reads. */
const NOT_INHERITED = /^(GO[A-Z]+|PWD|PATH|HOME|TMPDIR|TZ|_)$/;

/** Many Rafts have a log topic of this name, and the terminal's variable would change every replay. So code has to ask for it by name. */
const TOPIC = /(?<!(?:Getenv|LookupEnv|env\.get)\(|env\[)(["'`])TERM\1/g;
const SCRIPT = /\.[cm]?[jt]sx?$/;

interface Source {
  path: string;
  text: string;
}

/** The names that a source may ask the environment for: words in quotes, and in JavaScript also the fields of `env`. */
function namesIn({ path, text: whole }: Source): string[] {
  const text = whole.replaceAll(TOPIC, '');
  if (!SCRIPT.test(path)) return text.match(/(?<=")\w+(?=")/g) ?? [];
  const unpacked =
    text
      .match(/\{[^{}]*\}(?=\s*=\s*[\w.?]*\benv\b)/g)
      ?.join()
      .match(/\w+/g) ?? [];
  return [...(text.match(/(?<=["'`])\w+(?=["'`])|(?<=\benv\??\.)\w+/g) ?? []), ...unpacked];
}

/**
 * The user's variables among those that some code names, such as `VERBOSE`. Any other would change the memory of a program,
 * and with it the run of a seed.
 */
export function ownVariables(sources: readonly Source[]): Record<string, string> {
  const names = new Set(literalNames(sources) ?? sources.flatMap(namesIn));
  const inherited = [...names].sort().flatMap((name) => {
    const value = Object.hasOwn(process.env, name) ? process.env[name] : undefined;
    return value === undefined || NOT_INHERITED.test(name) ? [] : [[name, value]];
  });
  return Object.fromEntries(inherited);
}

/** A program in Go has 8 kB for its arguments and its environment. */
const ENVIRONMENT_BYTES_MAX = 4_000;

/** The user's variables for the code of a lab; undefined if it gets none. @param inputs the paths that went into its build. */
export function variablesFor(inputs: readonly string[]): Record<string, string> | undefined {
  const sources = inputs
    .filter((path) => /\.(go|[cm]?[jt]sx?)$/.test(path) && !path.startsWith(packagePath('src') + sep))
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile())
    .map((path) => ({ path, text: readFileSync(path, 'utf8') }));
  if (!sources.some(({ text }) => /\b(Getenv|LookupEnv|Environ|ExpandEnv)\b|\b(process|Deno|Bun)\b/.test(text)))
    return undefined;
  let bytes = 0;
  const fitting = Object.entries(ownVariables(sources))
    .map((variable) => ({ variable, size: Buffer.byteLength(variable.join('=')) + 16 }))
    .sort((a, b) => a.size - b.size)
    .filter(({ size }) => (bytes += size) <= ENVIRONMENT_BYTES_MAX);
  return fitting.length === 0 ? undefined : Object.fromEntries(fitting.map(({ variable }) => variable));
}

/** The names that Go code asks for, if each call spells its name out. Other words in quotes then do not count. */
function literalNames(sources: readonly Source[]): string[] | undefined {
  if (sources.some(({ path }) => SCRIPT.test(path))) return undefined;
  const names = sources.flatMap(({ text }) =>
    [...text.matchAll(/\b(?:Getenv|LookupEnv|Environ|ExpandEnv)\b(?:\("(\w+)"\))?/g)].map(([, name]) => name),
  );
  return names.every((name) => name !== undefined) ? names : undefined;
}
