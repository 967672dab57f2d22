import type { Change } from '../../harness/nodes/variables/changes.ts';
import { showPath } from '../../harness/nodes/variables/value.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { cause } from '../obligations/obligation.ts';
import { applyChange, noVariables, overlaps, variableAt } from '../own-code/variable.ts';
import { serviceChanges } from './holdings.ts';
import { isSharded, type Trail } from './trail.ts';

/** A number that only grows, such as that of a configuration, a version or a request, rises at least so many times as often as it falls. */
const RISES_MIN = 2;
/** The number of the configuration that a group of the older lab is in. */
export const CONFIGURATION_NUMBER = /^[^[]*\.(?!\w*(prev|last|old|pre))\w*(conf|cfg)\w*\.?num$/i;

/** The first step that applies entries and lowers a number which otherwise grows, or that skips a configuration. */
export function numberOutOfOrder({ run, code, marks, state }: Trail): KeyEvent[] {
  const roots = run.record.nodes.map(noVariables);
  const rises = new Map<string, number>();
  const odd: { kind: string; found: KeyEvent }[] = [];
  const isOneByOne = marks.length > 1 && !isSharded(run);
  if (code === undefined) return [];
  for (const step of run.record.steps) {
    const { node, event, told, applies, installs } = step;
    if (told === 'boot') roots[node] = noVariables();
    const changes = serviceChanges(code, step).filter(([path]) => state.some((each) => overlaps(each, path)));
    for (const change of changes) {
      const [path, value, site] = change;
      const list = path.findIndex((_, end) => variableAt(roots[node]!, path.slice(0, end))?.text === 'list');
      const [before, after] = [Number(variableAt(roots[node]!, path)?.text), Number(value ?? Number.NaN)];
      // The elements of a list that becomes shorter may have moved.
      const shrinks = ([other, to]: Change) =>
        to === null && other.length === list + 1 && overlaps(path.slice(0, list), other);
      const isQueue = list >= 0 && (!marks.includes(path[list]!) || changes.some(shrinks));
      applyChange(roots[node]!, change, event);
      if (applies === undefined || installs !== undefined || isQueue || !(before >= 0 && after > 0)) continue;
      const [name, kind] = [showPath(path), path.filter((segment) => segment.startsWith('.')).join('')];
      const skips = isOneByOne && CONFIGURATION_NUMBER.test(name) && after - before > applies.length;
      rises.set(kind, (rises.get(kind) ?? 0) + (after > before ? 1 : -RISES_MIN));
      if (after > before && !skips) continue;
      const what = `${skips ? 'skips a configuration' : 'lowers a number'}: ${name} goes from ${before} to ${after}`;
      odd.push({ kind, found: { ...cause(run, event, what), site } });
    }
  }
  return odd.flatMap(({ kind, found }) => ((rises.get(kind) ?? 0) > 0 ? found : [])).slice(0, 1);
}
