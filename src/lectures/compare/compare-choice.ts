import { LabsError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { ALL_FAULTS, FAULT_PLANS } from './fault-plans.ts';
import type { RunPlan } from './run-plan.ts';
import { rolesOf } from './run-system.ts';
import { SEVERAL_STEPS, type System } from './system.ts';
import { SYSTEMS } from './systems/registry.ts';
import { TOPOLOGIES } from './topology.ts';
import type { Workload } from './workload.ts';
import { WORKLOADS } from './workloads/registry.ts';

/**
 * @param kindsOf the words, such as `partition` or `raft`, for which the error suggests an entry.
 * @throws LabsError for an unknown name.
 */
export function find<T extends { id: string; alias?: string }>(
  what: string,
  id: string,
  all: readonly T[],
  kindsOf: (entry: T) => readonly string[] = () => [],
): T {
  const word = id.toLowerCase();
  const found = all.find((each) => [each.id.toLowerCase(), each.alias].includes(word));
  if (found !== undefined) return found;
  const ids = all.map((each) => each.id);
  const ofKind = all.filter((each) => kindsOf(each).includes(word)).map((each) => each.id);
  throw new LabsError('unknown-name', `there is no ${what} '${id}'`, {
    hint: ofKind.length > 0 ? `${what}s of that kind: ${ofKind.join(', ')}` : suggest(id, ids),
  });
}

export function findConditions(names: {
  workload: string;
  topology: string;
  faults: string;
}): Pick<RunPlan, 'workload' | 'topology' | 'faults'> {
  return {
    workload: find('workload', names.workload, WORKLOADS),
    topology: find('topology', names.topology, TOPOLOGIES),
    faults: find('fault plan', names.faults, [...FAULT_PLANS, ALL_FAULTS], ({ kind }) => (kind ? [kind] : [])),
  };
}

/**
 * The system with a name, which may say what is set up differently: `bitcoin:confirmations=1,blockIntervalMs=60000`.
 *
 * @throws LabsError for an unknown name, an unknown setting, or a value that the setting cannot have.
 */
export function findSystem(name: string): System {
  const [id = '', changes] = name.split(':');
  const system = find('system', id, SYSTEMS, ({ title }) => title.toLowerCase().split(/[ ,:]+/));
  if (changes === undefined) return system;
  const known = Object.keys(system.settings ?? {});
  const settings = changes.split(',').map((change): [string, number | 'auto'] => {
    const [setting = '', value = ''] = change.split('=');
    if (!known.includes(setting)) {
      const hint = known.length === 0 ? `${id} has no settings` : suggest(setting, known);
      throw new LabsError('unknown-name', `${id} has no setting '${setting}'`, { hint });
    }
    if (value === 'auto' && system.settings?.[setting] === 'auto') return [setting, value];
    const mayBeZero = system.mayBeZero?.includes(setting);
    if (!(Number(value) > 0 || (mayBeZero && value.trim() !== '' && Number(value) === 0))) {
      const expected = mayBeZero ? '0 or a positive number' : 'a positive number';
      throw new LabsError('bad-option', `${setting} of ${id} expects ${expected}, but got '${value}'`, {
        hint: `the usual value is ${id}:${setting}=${system.settings?.[setting]}`,
      });
    }
    return [setting, Number(value)];
  });
  return { ...(system.with?.(Object.fromEntries(settings)) ?? system), id: name };
}

/**
 * The systems with these names, or all systems that support the workload.
 *
 * @throws LabsError as {@link findSystem}, or for a named system that does not support the workload.
 */
export function chooseSystems(names: readonly string[], workload: Workload): readonly System[] {
  const able = SYSTEMS.filter((system) => canRun(system, workload));
  const wanted = names.map(findSystem);
  if (wanted.length === 0) return able;
  const unable = wanted.filter((system) => !canRun(system, workload));
  if (unable.length === 0) return wanted;
  const needs = `the workload needs ${workload.severalSteps === 'always' ? 'transactions of ' : ''}${workload.steps.join(' and ')}`;
  throw new LabsError(
    'bad-workload',
    `${unable.map(({ id }) => id).join(', ')} cannot run the workload '${workload.id}'`,
    { hint: `${needs}; systems that can run it: ${able.map(({ id }) => id).join(', ') || 'none'}` },
  );
}

/** Tells whether a system supports a workload's requests. */
function canRun(system: System, workload: Workload): boolean {
  const level = ({ severalSteps = 'never' }: System | Workload) => SEVERAL_STEPS.indexOf(severalSteps);
  return workload.steps.every((step) => system.steps.includes(step)) && level(system) >= level(workload);
}

/** Warns when none of the systems has the plan's role. It is no error: a script may give one role to every system. */
export function roleWarnings(systems: readonly System[], { role, topology }: RunPlan): string[] {
  if (role === undefined) return [];
  const roles = [...new Set(systems.flatMap((system) => rolesOf(system, topology)))];
  if (roles.includes(role)) return [];
  const ids = systems.map(({ id }) => id).join(', ');
  return [`no server of ${ids} has the role '${role}', so no fault would be injected; ${suggest(role, roles)}`];
}
