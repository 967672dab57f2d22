import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { ReportDocument } from '../../report/document.ts';
import type { ReportFacts } from '../../report/format.ts';
import { github } from '../../report/formats/github.ts';
import { markdown } from '../../report/formats/markdown.ts';
import { judge } from '../../report/judgement.ts';
import { renderReport } from '../../report/registry.ts';

function isOnGithub(): boolean {
  return process.env.GITHUB_ACTIONS === 'true';
}

/**
 * Runs work that prints texts of a submission. GitHub Actions obeys commands in the output of a step, except between
 * two marks, of which the second cannot be guessed.
 *
 * @param isLog true when standard output goes to the log.
 */
export async function withoutCommands<T>(isLog: boolean, work: () => Promise<T>): Promise<T> {
  if (!isOnGithub() || !isLog) return work();
  const mark = randomUUID();
  console.log(`::stop-commands::${mark}`);
  try {
    return await work();
  } finally {
    console.log(`::${mark}::`);
  }
}

/**
 * Writes annotations, the step's summary and its outputs. Outside GitHub Actions nothing is written.
 *
 * @param gated the part of the document that has to pass.
 */
export function reportToGithub(
  { document, gated }: { document: ReportDocument; gated: ReportDocument },
  facts: ReportFacts,
  { isLog, reportsFolder }: { isLog: boolean; reportsFolder: string },
): void {
  if (!isOnGithub()) return;
  if (isLog) process.stdout.write(renderReport(github, gated, facts));
  const { GITHUB_STEP_SUMMARY, GITHUB_OUTPUT } = facts.environment;
  if (GITHUB_STEP_SUMMARY) appendFileSync(GITHUB_STEP_SUMMARY, renderReport(markdown, document, facts));
  const { earned, points, bonus } = document.summary;
  const { passed } = judge(document).tally;
  const { failed } = judge(gated).tally;
  if (GITHUB_OUTPUT) {
    const outputs = Object.entries({
      earned,
      points,
      passed,
      failed,
      reports: resolve(reportsFolder),
      ...(bonus !== undefined && { bonus }),
    });
    appendFileSync(GITHUB_OUTPUT, outputs.map(([name, value]) => `${name}=${value}\n`).join(''));
  }
}
