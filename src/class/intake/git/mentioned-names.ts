// The names by which a file may lead a build to other files. In doubt, a name counts.

import { posix } from 'node:path';

/** Nothing runs because of an import of types. */
const TYPE_IMPORT = /^import type \{[\w\s,]{0,2000}\} from (['"])[\w./@-]*\1/gm;
/** The bundler ignores the SDK's alias in a file of settings. */
const SDK_ALIAS = /"labs\/\*"\s*:\s*\[[^\]]{0,400}\]/g;
/** A call whose path is no plain string. The bundler takes every file that may fit it. */
const COMPUTED_IMPORT = /\b(?:require|import)\s*(?:\/[/*]|\((?!\s*(['"])[^'"\n]{0,400}\1\s*\)))/;
const ESCAPE = /\\(?:x(\w\w)|u\{(\w{1,8})\}|u(\w{4})|([0-7]{1,3})|\r?\n|(.))/g;
/** With these settings, an import may be a bare name. */
const ALIASES = /"(?:baseUrl|extends|workspaces)"|"(?:paths|imports|browser)"\s*:\s*\{\s*[^\s}]/;
const PATTERN = /"[^"]{0,400}\*[^"]{0,400}"\s*:\s*(?:"[^"]*"|\[[^\]]*\]|\{[^}]*\})/g;

/** The names in the paths that a text has in quotes, also without their extensions. */
export function namesIn(text: string, hasBareImports: boolean): string[] {
  return text
    .replaceAll(TYPE_IMPORT, '')
    .split(/['"`]/)
    .map(unescaped)
    .filter((piece) => !piece.startsWith('labs/') && (hasBareImports || /[./]/.test(piece)))
    .flatMap((piece) => piece.split(/[/?#]/))
    .flatMap((name) => [foldedName(name), stemOf(name)]);
}

export function withoutSdkAlias(settings: string): string {
  return settings.replaceAll(SDK_ALIAS, '');
}

export function computesImports(script: string): boolean {
  return COMPUTED_IMPORT.test(script);
}

export function allowsBareImports(settings: string): boolean {
  return ALIASES.test(settings);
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
