import { firstNames } from '../../base/first-names.ts';
import { isFailure, type RunResult } from './run-result.ts';

const TOLD_MAX = 3;

/** The way in which code was handed in. */
export interface HandIn {
  /** Present if no code could be taken from it: the reason. */
  question?: string;
  isMissing?: boolean;
  /** True if loose Go files were put into a handout. */
  isArranged?: boolean;
  /** Present if several folders have a handout. */
  handouts?: readonly string[];
  /** The labs whose module is still our stub, those without one, and other files that may have their code. */
  stubs?: readonly string[];
  absentLabs?: readonly string[];
  strayModules?: readonly string[];
  /** Code beside the graded files, with its lab, or with `''` if it may be that of any. */
  outsideModules?: readonly (readonly [lab: string, path: string])[];
  /** Submodules, links and imports whose files are missing. */
  absentCode?: readonly string[];
}

/**
 * The reason why the way in which code was handed in has to be looked at before it gets a score, for a class and for an
 * autograder alike. Whether an error of a handout's build is the student's is decided earlier, by `proveBuildError`.
 */
export function reviewItemOf(
  handIn: HandIn,
  runs: readonly { status: RunResult['status']; failure: { kind: string } | null }[],
): string | undefined {
  const { question, isMissing, isArranged, handouts, stubs, absentLabs, absentCode } = handIn;
  if (question !== undefined || isMissing) return question;
  if (handouts !== undefined && runs.some(isFailure))
    return `several folders have a handout (${handouts.join(', ')}), and tests fail in the outermost one: keep only the one that counts`;
  const strays = firstNames(straysOf(handIn), TOLD_MAX).join(', ');
  if (strays !== '' && absentLabs !== undefined)
    return `no module for ${absentLabs.join(' or ')} is where grading looks for it, but there may be one in ${strays}: put it into the top folder, under the name of its lab${straysOf(handIn).some((path) => path.endsWith('.go')) ? ', beside a go.mod' : ''}`;
  if (strays !== '')
    return `the tests have run our stub, but there is other code in ${strays}: keep only the code that counts`;
  const isUnbuilt = runs.some(({ failure, status }) => failure?.kind === 'build' && status !== 'harness-error');
  if (absentCode !== undefined && (isUnbuilt || stubs !== undefined))
    return `${isUnbuilt ? 'the code does not build' : 'the tests have run our stub'}, and the submission lacks the files of ${absentCode.join(', ')}: put the files themselves there`;
  return isArranged && isUnbuilt
    ? 'the Go files came without the handout, and do not build by themselves: copy them into a handout'
    : undefined;
}

function straysOf({ stubs = [], absentLabs = [], strayModules = [], outsideModules = [] }: HandIn): string[] {
  const lacking = [...stubs, ...absentLabs];
  const outside = outsideModules.filter(([lab]) => lacking.some((each) => lab === each || lab === ''));
  return [...new Set([...strayModules, ...outside.map(([, path]) => path)])];
}
