import type { ClassEntry } from '../record/journal-record.ts';
import { compareTimes, statedTime, timeOfEntry } from '../tables/read-time.ts';
import type { FoundSubmission } from './found-submission.ts';

/**
 * The relation of an upload to the one that a run has of the same student. `unrelated`: one of them has no number, or they
 * come from different platforms. `unclear`: the two are from exports of Gradescope, and either may be the later one.
 */
export type UploadOrder = 'same' | 'newer' | 'older' | 'unclear' | 'unrelated';

export function uploadOrder(source: FoundSubmission | undefined, earlier: ClassEntry | undefined): UploadOrder {
  if (source?.order === undefined || earlier?.upload?.order === undefined) return 'unrelated';
  const { order, exportOrder = order, platform = source.platform } = earlier.upload;
  if (platform !== source.platform) return 'unrelated';
  if (source.order === order) return 'same';
  if (source.gradescope === undefined) return source.order > order ? 'newer' : 'older';
  // Gradescope exports the active submission, and any earlier one can be made active. So the later export counts.
  if (source.gradescope.exportOrder > exportOrder) return 'newer';
  const time = earlier.platformTime ?? timeOfEntry(earlier);
  const isWithdrawn =
    source.order < order &&
    time !== undefined &&
    source.gradescope.otherTimes.some((other) => compareTimes(statedTime(other), time, null) === 0);
  return isWithdrawn ? 'newer' : 'unclear';
}

/**
 * The facts that a run keeps about an upload; those of the earlier one if no platform's download was read.
 *
 * @param isReplaced true for new code, of which the platform's mark for punctual work says nothing.
 */
export function uploadOf(
  source: FoundSubmission | undefined,
  earlier: ClassEntry | undefined,
  isReplaced: boolean,
): ClassEntry['upload'] {
  if (source?.platform === undefined) {
    const { isLate, ...rest } = earlier?.upload ?? {};
    return isReplaced && isLate === false ? rest : earlier?.upload;
  }
  const { platform, order, isLate, gradescope } = source;
  if (order === undefined && isLate === undefined) return undefined;
  const known = earlier?.upload?.exportOrder ?? 0;
  return {
    platform,
    ...(order !== undefined && { order }),
    ...(gradescope && { exportOrder: Math.max(gradescope.exportOrder, known) }),
    ...(isLate !== undefined && { isLate }),
  };
}
