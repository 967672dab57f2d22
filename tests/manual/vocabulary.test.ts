import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { allCommands, wordsOf } from './commands.ts';

type Retired = readonly (readonly [word: RegExp, replacement: string])[];

/** Other names for things in docs/reference/glossary.md. */
const SYNONYMS: Retired = [
  [/\b(extra|further) (tests?|checks?|failures?)\b/gi, 'stricter test, or stricter check'],
  [/\bjail(s|ed)?\b/gi, 'sandbox'],
  [/\bsimulated (clocks?|time|(milli)?seconds?)\b/gi, 'virtual clock, or virtual time'],
  [/\bhand-outs?\b/gi, 'handout'],
  [/\b(folder|handout)['’]s (own )?(Go )?tests?\b/gi, 'the course’s tests'],
  [/\bour stand-ins?\b/gi, 'our versions'],
  [/\b(secret|hidden) seeds?\b/gi, 'held-out seed'],
  [/\b((with|without|have|fewer|random) holds|held goroutines?|goroutines? (is|are|can be) held)\b/gi, 'pause'],
];

/** Names from the source code, which only the pages about the source code may use. */
const INTERNAL_NAMES: Retired = [
  [/\b(findings|(a|the|each|every) finding|advice|suspicions?)\b/gi, 'warning'],
  [/\boriginals\b/gi, 'the course’s tests'],
  [/\b((our|its|their|the) ports|(our|its|a) port (of|fails|passes))\b/gi, 'our versions'],
  [/\bpremises?\b/gi, 'rare situation'],
  [/\bvacuous\b/gi, 'too little happened'],
];

/** In the manual, a scenario is always a user's own test. */
const OTHER_SCENARIOS: Retired = [[/\b(main|random) scenarios?\b/gi, 'steps, or situation']];

/** Options, keys and paths keep their names, so code spans, quoted keys and the targets of links do not count. */
function retiredIn(text: string, retired: Retired = [...SYNONYMS, ...INTERNAL_NAMES]): string[] {
  const prose = text.replaceAll(/`[^`\n]+`|"\w+"|--[\w-]+|\]\([^)]*\)/g, '…').replaceAll(/\s+/g, ' ');
  return retired.flatMap(([word, replacement]) =>
    (prose.match(word) ?? []).map((found) => `${found} → ${replacement}`),
  );
}

test('a retired word is found across a line break, but not in the name of an option or a key', () => {
  expect(retiredIn('Further\n  checks need no --allow-weaker-jail, `findings` or "originals".')).toEqual([
    'Further checks → stricter test, or stricter check',
  ]);
});

test('--help has no retired word', () => {
  const found = allCommands().flatMap((each) =>
    retiredIn(each.helpInformation()).map((word) => `${wordsOf(each)}: ${word}`),
  );
  expect(found).toEqual([]);
});

test('the manual and the templates have no retired word', () => {
  const pages = ['docs', 'templates']
    .flatMap((folder) => readdirSync(packagePath(folder), { recursive: true }).map((path) => `${folder}/${path}`))
    .filter((path) => path.endsWith('.md'));
  const found = ['README.md', ...pages].flatMap((path) => {
    const retired = [
      ...SYNONYMS,
      ...(path.startsWith('docs/internals') ? [] : INTERNAL_NAMES),
      ...(path.startsWith('docs') ? OTHER_SCENARIOS : []),
    ];
    return retiredIn(readFileSync(packagePath(path), 'utf8'), retired).map((word) => `${path}: ${word}`);
  });
  expect(found).toEqual([]);
});
