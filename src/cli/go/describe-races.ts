import { BLIND, type RacingAccess } from '../../harness/nodes/data-race.ts';
import type { ProcessRace } from '../../harness/nodes/go/machine/machine-races.ts';
import { blamedFirst, lineOf, raceAdvice } from '../../labs/lab-test/race-advice.ts';
import type { StackMap } from '../../submission/stack-map.ts';
import { inProcess } from './describe-end.ts';

/** Races shown of one test. */
const RACES_MAX = 5;
const RULE = '==================';

/** The data races of a test, each pair of lines once, in the form of Go's own reports. Empty if there are none. */
export function describeRaces(races: readonly ProcessRace[], map: StackMap): string[] {
  const reports = new Map<string, string[]>();
  for (const { race, process } of races) {
    if (race === BLIND) return ['labs: the race detector does not work with this version of Go: leave out -race'];
    const { variable, earlier, later } = race;
    const key = [earlier, later].map(lineOf).sort().join();
    if (reports.has(key)) continue;
    const what = variable === '' ? '' : ` of ${variable}`;
    const access = (words: string, { goroutine, frames }: RacingAccess) => [
      `${words}${what} by goroutine ${goroutine}:`,
      ...(frames.length === 0 ? ['  in labrpc or Go’s library'] : framesOf(frames, map)),
      '',
    ];
    reports.set(key, [
      RULE,
      `WARNING: DATA RACE${inProcess(process)}`,
      ...access(later.isWrite ? 'Write' : 'Read', later),
      ...access(earlier.isWrite ? 'Previous write' : 'Previous read', earlier),
      ...[later, earlier].flatMap(({ goroutine, start }) =>
        start === '' ? [] : [`Goroutine ${goroutine} created at:`, ...framesOf([start], map), ''],
      ),
      `labs: hint: ${raceAdvice(blamedFirst(race))}`,
      RULE,
    ]);
  }
  const more = reports.size > RACES_MAX ? [`labs: ${reports.size - RACES_MAX} more races are not shown`] : [];
  return [...[...reports.values()].slice(0, RACES_MAX).flat(), ...more];
}

function framesOf(frames: readonly string[], map: StackMap): string[] {
  return map
    .mapStack(frames.join('\n'))
    .frames.flatMap((frame) => frame.replace(/^(?:at|started by) (.*) \((.*)\)$/, '  $1()\n      $2').split('\n'));
}
