import type { DataRace, RacingAccess } from '../../../harness/nodes/data-race.ts';
import { studentStack } from '../wasm/describe-panic.ts';

const RACES_MAX = 20;

/**
 * Reads what Go's race detector has printed. Call it only if the runtime has reported a race: without a text, as from a process
 * whose output is discarded, the race has no places.
 */
export function racesIn(output: string): DataRace[] {
  const reports = output.split('WARNING: DATA RACE\n', 1 + RACES_MAX).slice(1);
  return (reports.length === 0 ? [''] : reports).map((report) => {
    const [later = '', earlier = '', ...starts] = report.split('\n\n', 4);
    return { variable: '', earlier: accessIn(earlier, starts), later: accessIn(later, starts) };
  });
}

function accessIn(paragraph: string, starts: readonly string[]): RacingAccess {
  const [head = '', innermost = ''] = paragraph.split('\n', 2);
  const goroutine = Number(/by goroutine (\d+)/.exec(head)?.[1] ?? 1);
  const [start = ''] = framesIn(starts.find((text) => text.startsWith(`Goroutine ${goroutine} `)) ?? '');
  return {
    isWrite: /write/i.test(head),
    way: /sync\/atomic\./.test(innermost) ? 'atomic' : /runtime[./]map/.test(innermost) ? 'map' : 'itself',
    goroutine,
    starter: 'go',
    lock: undefined,
    isLockUnknown: true,
    step: 0,
    frames: framesIn(paragraph),
    start: start.replace('at ', 'started by '),
    holdAt: '',
  };
}

/** The detector indents a stack otherwise than Go's runtime. */
function framesIn(paragraph: string): string[] {
  return studentStack(paragraph.replaceAll(/^ {6}/gm, '\t').replaceAll(/^ {2}/gm, '')).split('\n').filter(Boolean);
}
