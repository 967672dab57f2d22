// The names by which a file may lead a build to other files. In doubt, a name counts.

import { posix } from 'node:path';

const PATH_CHARS_MAX = 400;
/** Nothing runs because of these: imports of types, and the SDK's alias, which the bundler ignores. */
const IDLE = /^import type \{[\w\s,]{0,2000}\} from ['"][^'"\n]*['"]|"labs\/\*"\s*:\s*\[[^\]]{0,400}\]/gm;
const ESCAPE = /\\(?:x(\w\w)|u\{(\w{1,8})\}|u(\w{4})|([0-7]{1,3})|\r?\n|(.))/g;
/** With these settings, an import may be a bare name. */
const ALIASES = /"(?:baseUrl|extends|workspaces)"|"(?:paths|imports|browser)"\s*:\s*\{\s*[^\s}]/;
const PATTERN = /"[^"]{0,400}\*[^"]{0,400}"\s*:\s*(?:"[^"]*"|\[[^\]]*\]|\{[^}]*\})/g;

/** The names in the paths that a text has in quotes, also without their extensions. */
export function namesIn(text: string, hasBareImports: boolean): string[] {
  return text
    .replaceAll(IDLE, '')
    .split(/['"`]/)
    .filter(({ length }) => length <= PATH_CHARS_MAX)
    .map(unescaped)
    .filter((piece) => !piece.startsWith('labs/') && (hasBareImports || /[./]/.test(piece)))
    .flatMap((piece) => piece.split(/[/?#]/))
    .flatMap((name) => [foldedName(name), stemOf(name)]);
}

export function allowsBareImports(settings: string): boolean {
  return ALIASES.test(settings.replaceAll(IDLE, ''));
}

/** True if an alias builds a file's name from pieces, as `"#*": "./my-*.ts"` does. */
export function composesNames(settings: string): boolean {
  return (settings.match(PATTERN) ?? []).some((alias) => /[^/"#]\*|\*(?!(\.\w+)*["/])/.test(alias));
}

/** A name without what differs between file systems. */
export function foldedName(name: string): string {
  return name.normalize('NFC').toLowerCase();
}

/** An import may leave out the extension, or say `.js` for `.ts`. */
export function stemOf(path: string): string {
  return foldedName(posix.basename(path).replace(/\.\w+$/, ''));
}

function unescaped(piece: string): string {
  return piece.replaceAll(ESCAPE, (_, byte, point, unit, octal, plain = '') => {
    const code = octal === undefined ? Number.parseInt(byte ?? point ?? unit, 16) : Number.parseInt(octal, 8);
    return code <= 0x10ffff ? String.fromCodePoint(code) : plain;
  });
}
