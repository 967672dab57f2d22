/** The process of `check-apart.ts`. Its result is null if an allocation fails. */
import { known } from '../../base/assert.ts';
import { isFailedAllocation } from '../../base/machine-trouble.ts';
import { answerOf } from '../../base/sandbox/sandboxed-script.ts';
import type { CheckQuestion } from './check-apart.ts';
import { reportOn } from './run-check.ts';

const { file, options } = JSON.parse(known(process.argv[2], 'question')) as CheckQuestion;
const report = reportOn(file, options).catch((error: unknown) =>
  isFailedAllocation(error) ? null : Promise.reject(error),
);
process.send?.(await answerOf(report), () => process.exit());
