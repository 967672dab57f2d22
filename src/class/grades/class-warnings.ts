import { firstNames } from '../../base/first-names.ts';
import { groupBy } from '../../base/group-by.ts';
import type { ClassDocument } from './class-document.ts';

const TOLD_MAX = 5;
/** If this many different submissions are all that there are, and none builds, the settings are the likely cause. */
const UNBUILT_MIN = 3;

/** Doubts about a class's grades as a whole. Every command that shows or exports the grades repeats them. */
export function classWarnings({ run, submissions }: Pick<ClassDocument, 'run' | 'submissions'>): string[] {
  const warnings: string[] = [];
  const withCode = submissions.filter(({ digest }) => digest !== '');
  const versions = [...new Set(withCode.flatMap(({ gradedBy }) => gradedBy ?? run.labsVersion))].sort();
  if (versions.length > 1) {
    const who = versions.map((version) => {
      const ids = withCode.filter(({ gradedBy = [run.labsVersion] }) => gradedBy.includes(version)).map(({ id }) => id);
      return `labs ${version} (${firstNames(ids, TOLD_MAX).join(', ')})`;
    });
    warnings.push(
      `these grades come from ${who.join(' and ')}, whose tests differ; \`labs regrade\` regrades everybody with one version`,
    );
  }
  const isUnbuilt = withCode.every(({ problem, earned }) => problem !== null && earned === 0);
  if (isUnbuilt && new Set(withCode.map(({ digest }) => digest)).size >= UNBUILT_MIN) {
    warnings.push(
      `no submission could be run for ${run.parts.join(', ')} of ${run.course}: check --course and --parts`,
    );
  }
  return [...warnings, ...setUpWarnings(submissions)];
}

/** The whole reasons for which code could not be built through no fault of its own, such as a Go that does not work. */
function setUpWarnings(submissions: ClassDocument['submissions']): string[] {
  const blocked = submissions.flatMap(({ id, report }) => {
    const tests = report.parts.flatMap((part) => part.tests);
    const failure = tests.find(
      ({ status, failure }) => status === 'inconclusive' && failure?.kind === 'build',
    )?.failure;
    return failure ? [{ id, reason: [...new Set([failure.message, failure.actual])].join('\n') }] : [];
  });
  return [...groupBy(blocked, ({ reason }) => reason)].slice(0, TOLD_MAX).map(([reason, all]) => {
    const ids = firstNames(
      all.map(({ id }) => id),
      TOLD_MAX,
    );
    return `no verdict for ${ids.join(', ')}: ${reason}`;
  });
}
