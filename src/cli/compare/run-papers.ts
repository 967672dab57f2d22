import chalk from 'chalk';
import { EXIT, LabsError } from '../../base/errors.ts';
import { checkOutput, writeOutput } from '../../base/output-file.ts';
import { wrapText } from '../../base/wrap-text.ts';
import { leaveOut } from '../../lectures/compare/bundle-system.ts';
import { find } from '../../lectures/compare/compare-choice.ts';
import {
  type ComparisonOptions,
  nothingToCompare,
  readySystems,
  runOnSeeds,
} from '../../lectures/compare/compare-systems.ts';
import { LINE } from '../../lectures/compare/compare-table.ts';
import type { ComparedSystem } from '../../lectures/compare/comparison.ts';
import { countText } from '../../lectures/compare/figures.ts';
import { papersPage } from '../../lectures/compare/page/papers-page.ts';
import type { PaperClaim, Trial } from '../../lectures/compare/papers/paper-claim.ts';
import { PAPER_CLAIMS } from '../../lectures/compare/papers/registry.ts';
import { expectedText, type TriedClaim, tryClaim } from '../../lectures/compare/papers/try-claim.ts';
import type { System } from '../../lectures/compare/system.ts';
import { SYSTEMS } from '../../lectures/compare/systems/registry.ts';
import { turnBusy } from '../spinner.ts';

const LABEL_WIDTH = 13;

/** `labs compare --papers`. The exit code is 1 if a figure differs for no known reason. */
export async function runPapers(
  names: readonly string[],
  submission: ComparisonOptions['submission'],
  { reporter, html, submission: folder }: { reporter: string; html?: string; submission?: string },
): Promise<number> {
  const claims = claimsAbout(names);
  if (html !== undefined) checkOutput(html);
  const own = SYSTEMS.filter((system) => 'entry' in system.programs && claims.some((claim) => runs(claim, system)));
  const ready = await readySystems(own, submission, {
    areSystemsNamed: names.length > 0,
    isFolderNamed: folder !== undefined,
  });
  const missing = own.filter((system) => !ready.some(({ id }) => id === system.id));
  const results = new Map<Trial, Promise<ComparedSystem>>();
  const run = (trial: Trial) => {
    const system = ready.find(({ id }) => id === trial.system.id) ?? trial.system;
    const result =
      results.get(trial) ?? runOnSeeds(system, trial.plan, { submission, exitsOnLoop: true, onProgress: turnBusy });
    results.set(trial, result);
    return result;
  };
  const tried: TriedClaim[] = [];
  let isSurprising = false;
  for (const claim of claims.filter((each) => !missing.some((system) => runs(each, system)))) {
    const result = await tryClaim(claim, run).catch(leaveOut);
    if (!result) continue;
    if (reporter === 'text') console.log(`${tried.length === 0 ? '' : '\n'}${claimLines(result)}`);
    tried.push(result);
    isSurprising ||= !result.agrees && claim.differs === undefined;
  }
  if (tried.length === 0) throw nothingToCompare();
  if (reporter !== 'text') process.stdout.write(`${JSON.stringify({ version: 2, papers: tried }, null, 2)}\n`);
  if (html !== undefined) writeOutput(html, papersPage(tried));
  return isSurprising ? EXIT.failed : EXIT.passed;
}

/** The claims of the lectures that are about these systems; all claims if none is named. */
function claimsAbout(names: readonly string[]): readonly PaperClaim[] {
  if (names.length === 0) return PAPER_CLAIMS;
  const lectures = names.flatMap((name) => {
    const system = find('system', name, SYSTEMS);
    const first = PAPER_CLAIMS.find((claim) => runs(claim, system));
    if (first !== undefined) return first.lecture;
    throw new LabsError('bad-option', `--papers has no figure for ${system.id}`, {
      hint: 'leave out the systems to see all figures',
    });
  });
  const isOthersCode = ({ system }: Trial) => 'entry' in system.programs && !names.includes(system.id);
  return PAPER_CLAIMS.filter(
    ({ lecture, trials }) => lectures.includes(lecture) && !Object.values(trials).some(isOthersCode),
  );
}

function runs({ trials }: PaperClaim, { id }: System): boolean {
  return Object.values(trials).some(({ system }) => system.id === id);
}

function claimLines(claim: TriedClaim): string {
  const { lecture, what, says, source, ours, agrees, why, topologies } = claim;
  const row = (label: string, text: string) => wrapText(label, text, LINE);
  const verdict = (agrees ? chalk.green : chalk.yellow)((agrees ? 'agrees' : 'differs').padEnd(LABEL_WIDTH));
  const where = topologies.length === 0 ? '' : ` (${topologies.join(', ')})`;
  return [
    row(chalk.bold(`lecture ${lecture}`.padEnd(LABEL_WIDTH)), says),
    row(
      verdict,
      `${what}${where}\n${chalk.bold(countText(ours))} here, expected ${expectedText(claim)}; source: ${source}`,
    ),
    ...(agrees ? [] : [row(''.padEnd(LABEL_WIDTH), why)]),
  ].join('\n');
}
