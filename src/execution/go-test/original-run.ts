import type { Print } from '../../harness/nodes/go/machine/test-reports.ts';
import type { OriginalVerdict } from './judge-original.ts';
import type { BinaryEnd } from './messages.ts';

export interface OriginalRun extends OriginalVerdict {
  virtualMs: number;
  events: number;
  /** Never empty. Of a run that has reached a real limit it tells only which one, and the two counts are 0. */
  digest: string;
  /**
   * Present if the real clock has decided the run: the reason as a clause, such as "the test started the program sh".
   * The digest then depends only on the status.
   */
  realClock?: string | undefined;
  /** The end of the output. */
  prints: Print[];
  end: BinaryEnd;
}
