import { showNumber } from '../../base/show-number.ts';
import { html, type Markup } from '../../report/pages/markup.ts';
import type { ScoringRule } from '../../runner/verdict/points.ts';
import { type RunIdentity, runsIn, type SubmissionGrade } from '../grades/class-document.ts';

/** Number of characters shown of a digest. The tooltip has all of them. */
const DIGEST_SHOWN = 12;

/** The rule, seeds and version behind the grades. Two people must agree on them before they compare points. */
export function runFacts(run: RunIdentity, grades: readonly SubmissionGrade[], more: readonly Markup[] = []): Markup {
  return html`<dl class="facts">
${fact('Run', html`<bdi>${run.id}</bdi>`)}
${more}
${fact('Specification', digestMark(run.specDigest))}
${fact('Rule', ruleInWords(run.rule))}
${fact('Seeds', seedsInWords(grades))}
${fact('Parts', run.parts.join(', '))}${run.assignment === undefined ? undefined : fact('Assignment', run.assignment)}
${fact('Graded by', `labs ${run.labsVersion}${(run.goVersions ?? []).map((release) => ` and Go ${release}`).join('')}, ${HOSTS[run.host]}`)}
</dl>`;
}

export function fact(name: string, value: Markup | string): Markup {
  return html`<div><dt>${name}</dt><dd>${value}</dd></div>`;
}

export function digestMark(digest: string): Markup {
  return digest === '' ? html`unknown` : html`<code title="SHA-256 ${digest}">${digest.slice(0, DIGEST_SHOWN)}</code>`;
}

function ruleInWords(rule: ScoringRule): string {
  switch (rule.kind) {
    case 'all':
      return 'a test earns its points if it passes with every seed';
    case 'k-of-n':
      return `a test earns its points if it passes with at least ${rule.k} of its seeds`;
    case 'proportional':
      return 'a test earns points in proportion to the seeds that pass';
  }
}

const HOSTS: Readonly<Record<RunIdentity['host'], string>> = {
  process: 'in sandboxed processes that each serve one submission',
  'process-per-node': 'in one sandboxed process per node',
  vm: 'without a sandbox',
};

/** The seeds that have run. A part may take fewer than the config has, and a failure spares the rest. */
function seedsInWords(grades: readonly SubmissionGrade[]): string {
  const runs = grades.flatMap(runsIn).filter(({ status }) => status !== 'skipped');
  const known = new Set(runs.flatMap(({ seed, heldOut }) => (heldOut === undefined ? seed : [])));
  const secret = new Set(runs.flatMap(({ heldOut }) => heldOut ?? [])).size;
  return (
    [rangesOf([...known]), secret > 0 && `${showNumber(secret)} held out`].filter(Boolean).join(', and ') || 'none'
  );
}

/** `1–5, 9` */
function rangesOf(numbers: readonly number[]): string {
  const sorted = [...numbers].sort((a, b) => a - b);
  const ranges: [number, number][] = [];
  for (const number of sorted) {
    const last = ranges.at(-1);
    if (last !== undefined && number === last[1] + 1) last[1] = number;
    else ranges.push([number, number]);
  }
  return ranges.map(([from, to]) => (from === to ? `${from}` : `${from}–${to}`)).join(', ');
}
