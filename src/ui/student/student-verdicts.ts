import { EMPTY_RUN } from '../../execution/cell-run.ts';
import { hasExtraTests } from '../../labs/courses/suite.ts';
import type { FindingView, Status } from '../../pages/student-data.ts';
import { makeDocument } from '../../report/document.ts';
import { FINDING_WORDS, findingsOf, type MetFinding } from '../../report/findings.ts';
import { gradedPart } from '../../report/points.ts';
import { verdictsText } from '../../report/verdicts.ts';
import type { Project } from './project.ts';
import type { Row } from './result-grid.ts';

/** The two verdicts and the findings of some tests, as `labs test` would report them. */
export function studentVerdicts(rows: readonly Row[], project: Project): Pick<Status, 'verdicts' | 'findings'> {
  const { config, replayOptions } = project;
  const results = rows
    .filter(({ lab }) => lab.problem === undefined)
    .flatMap(({ test, slots }) =>
      slots
        .filter(({ run, isExtra }) => run !== undefined || !isExtra)
        .map(({ seed, run }) => ({
          cell: { test, seed },
          run: run ?? { ...EMPTY_RUN, status: 'skipped' as const, failure: null },
        })),
    );
  const { summary, parts } = makeDocument(results, {
    course: {
      parts: config.course.parts.map(({ id }) => gradedPart(id, config)),
      rule: config.grade.rule,
      hints: config.hints === 'off' ? 'off' : 'rule',
      hasVerdicts: hasExtraTests(config.course),
    },
    submission: '',
    replayOptions,
  });
  return {
    verdicts: summary.verdicts && verdictsText(summary.verdicts, '\n'),
    findings: findingsOf(parts.flatMap(({ tests }) => tests)).map(viewOf),
  };
}

function viewOf({ finding, tests }: MetFinding): FindingView {
  const { key, reason, message, actual, conditions, stack, hint = '', replay } = finding;
  return {
    key,
    ...FINDING_WORDS[reason],
    message,
    details: [actual, conditions ?? [], stack].flat().join('\n'),
    hint,
    command: replay.replace('labs replay', 'labs explain'),
    tests,
  };
}
