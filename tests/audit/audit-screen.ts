// Checks the values on a screen against ordinary prints. It uses only the command line, and no code of our probes.
// With LABS_AUDITED=path/to/bin/labs.js, it audits another version.

import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { labs } from '../cli/in-process.ts';
import { folderWith } from '../cli/labs.ts';
import { type Claim, claimsOn } from './read-screen.ts';

async function outputOf(cwd: string, words: string[]): Promise<string> {
  const args = ['test', ...words, '--seeds', '1', '--jobs', '1'];
  const other = process.env.LABS_AUDITED;
  return (
    other
      ? spawnSync(process.execPath, [other, ...args], { cwd, encoding: 'utf8', maxBuffer: 2 ** 28 })
      : await labs(args, { cwd })
  ).stdout;
}

/** Runs a failing test, and then a copy of the code that prints each expression whose value the screen has shown. */
export async function auditScreen(folder: string, ...words: string[]) {
  const screen = await outputOf(folder, words);
  const claims = claimsOn(screen);
  const copy = folderWith({});
  cpSync(folder, copy, { recursive: true });
  for (const file of new Set(claims.map((each) => each.file))) addPrints(copy, file, claims);
  const log = await outputOf(copy, [...words, '-v', '--no-fold', '--reporter', 'list']);
  const prints = [...log.matchAll(/^\W*([\d.]+) ms {2}(.+?) +AUDIT (\d+) (\d+) (.*)/gm)].map(
    ([, time, who, claim, place, text]) => ({
      atMs: Number(time),
      who,
      claim: claims[claim],
      place: Number(place),
      text,
    }),
  );
  const results = claims.map((claim) => {
    const own = prints.filter(
      (each) => each.claim === claim && each.who === (claim.who ?? each.who) && each.atMs <= claim.atMs + 0.55,
    );
    // A history rounds its times, and a handler may run the same line later in that millisecond.
    const latest = own.filter(({ atMs }) => (claim.namesWrite ? atMs >= claim.atMs - 0.55 : atMs === own.at(-1).atMs));
    const texts = claim.values.map((_, place) => latest.filter((each) => each.place === place).map(({ text }) => text));
    const rounds = texts[0].map((_, round) => claim.values.every(({ value }, at) => agrees(value, texts[at][round])));
    return { claim, texts, rounds: claim.threw ? rounds.slice(-1) : rounds };
  });
  // Values of one round among several are right only if the excerpt's sentence or one of its lines tells which round is meant.
  const isAnchored = ({ excerpt, namesWrite }: Claim) =>
    namesWrite ||
    results.some(({ claim, rounds }) => (claim.threw || claim.excerpt === excerpt) && !rounds.includes(false));
  const wrong = results
    .filter(({ claim, rounds }) => !rounds.includes(true) || !isAnchored(claim))
    .map(({ claim: { file, line, values }, texts }) => {
      const pairs = values.map(
        ({ expression, value }, at) => `${expression} shown as ${value}, printed as ${texts[at].slice(-3).join(' / ')}`,
      );
      return `${file}:${line}: ${pairs.join('; ')}`;
    });
  return { screen, checked: claims.flatMap(({ values }) => values).length, wrong };
}

/** Each print goes on the line of its statement, so that all lines keep their numbers. */
function addPrints(folder: string, file: string, claims: Claim[]): void {
  const isGo = file.endsWith('.go');
  const source = readFileSync(join(folder, file), 'utf8').split('\n');
  const lines = [...source];
  for (const [number, claim] of claims.entries()) {
    if (claim.file !== file) continue;
    let first = claim.line - 1;
    while (source[first].endsWith(',') || /^(?!\s*\/\/).*([,(=]|&&|\|\|)$/.test(source[first - 1])) first--;
    for (const [place, { expression, isAfter }] of claim.values.entries()) {
      const print = isGo
        ? `func() bool { defer func() { recover() }(); audit.Printf("AUDIT ${number} ${place} %+v\\n", ${expression}); return true }()`
        : `(() => { try { console.log('AUDIT ${number} ${place}', String(JSON.stringify(${expression}))); } catch {} return true; })()`;
      if (isAfter) lines[claim.line - 1] += `; ${print};`;
      else if (/^\W*(else if|while)\b/.test(source[first]))
        lines[first] = lines[first].replace(/(if|while) \(?/, (head) => `${head}${print} && `);
      else lines[first] = `;${print}; ${lines[first]}`;
    }
  }
  writeFileSync(join(folder, file), lines.join('\n').replace(/^package \w+/m, '$&; import audit "fmt"'));
}

/** A screen may shorten a list or an object, so of these only the numbers and truth values are compared, in their order. */
function agrees(shown: string, printed: string | undefined): boolean {
  if (printed === undefined) return false;
  if (/^(truthy|falsy)$/.test(shown)) return /^(0|""|null|undefined)$/.test(printed) === (shown === 'falsy');
  if (shown === 'nil') return /^(<nil>|(map)?\[\])$/.test(printed);
  const bare = (text: string) => text.replace(/ \(.*\)$/, '').replaceAll('"', '');
  if (!/^[[{]/.test(shown)) return bare(shown) === bare(printed);
  const scalarsOf = (text: string) => text.replaceAll(/… \d+ more|\w*…\w*/g, '').match(/-?\d+|true|false/g) ?? [];
  const left = scalarsOf(printed);
  return scalarsOf(shown).every((each) => left.splice(0, left.indexOf(each) + 1).length > 0);
}
