import { posix } from 'node:path';
import { matchesGlobs } from '../../../base/globs.ts';
import { archiveEnding } from '../archive/extract-archive.ts';

/** Grading never runs a student's copy of a Go test. */
const SOURCE = /(?<!_test)\.go$|\.[cm]?tsx?$|\.([cm]?jsx?|[sSch]|syso)$/;
const SETTINGS = /(^|\/)(go\.(mod|sum|work)|vendor\/modules\.txt|(package|[jt]sconfig[^/]*|grading\.config)\.json)$/;
const OUTPUT_FOLDER = /(?:^|\/)(out|dist|build|coverage)\//;
const ESCAPED_IMPORT = /\b(?:from|import|require)[\s(]{0,80}['"`][^'"`\\\n]{0,400}\\/;
const PATH_CHARS_MAX = 400;

/** Tells which files can change what a submission does. In doubt, a file can. */
export class CodePaths {
  readonly #files: ReadonlyMap<string, Buffer>;
  readonly #hasSources: boolean;
  readonly #hasTypeScript: boolean;
  /** The names in all paths that the code has in quotes. */
  readonly #mentioned: Set<string>;
  readonly #hasEscapedImport: boolean;
  readonly #embedded: string[];

  constructor(files: ReadonlyMap<string, Buffer>) {
    const sources = [...files.keys()].filter((path) => SOURCE.test(path));
    const texts = [...sources, ...[...files.keys()].filter((path) => SETTINGS.test(path))].map(
      (path) => files.get(path)?.toString() ?? '',
    );
    const quoted = texts.flatMap((text) => text.split(/['"`]/)).filter(({ length }) => length <= PATH_CHARS_MAX);
    // With these settings, an import may be a bare name.
    const hasBareImports = quoted.includes('baseUrl') || quoted.includes('paths') || quoted.includes('imports');
    this.#files = files;
    this.#hasSources = sources.length > 0;
    this.#hasTypeScript = sources.some((path) => path.endsWith('ts'));
    this.#mentioned = new Set(
      quoted.filter((piece) => hasBareImports || /[./]/.test(piece)).flatMap((piece) => piece.split('/')),
    );
    this.#hasEscapedImport = texts.some((text) => ESCAPED_IMPORT.test(text));
    this.#embedded = texts
      .flatMap((text) => text.match(/(?<=\/\/go:embed[ \t]).*/g) ?? [])
      .flatMap((line) => line.match(/[^\s"`]+/g) ?? [])
      .flatMap((pattern) => ['', '/**'].map((below) => `**/${pattern.replace(/^all:/, '')}${below}`));
  }

  has(path: string): boolean {
    if (SOURCE.test(path) || SETTINGS.test(path)) return true;
    // An archive beside the code is not opened.
    if (archiveEnding(path) !== undefined) return !this.#hasSources;
    if (this.#hasEscapedImport && /\.(json|txt)$/.test(path)) return true;
    const names = [posix.basename(path), posix.basename(path, '.json')];
    return names.some((name) => this.#mentioned.has(name)) || matchesGlobs(this.#embedded, path);
  }

  /** True for a compiler's output that no import leads to. */
  isCompiled(path: string): boolean {
    if (!this.#hasTypeScript || !/\.[cm]?js$/.test(path)) return false;
    const folder = OUTPUT_FOLDER.exec(path)?.[1];
    if (folder !== undefined) return !this.#mentioned.has(folder);
    return this.#files.has(path.replace(/js$/, 'ts')) && !this.#mentioned.has(posix.basename(path));
  }
}
