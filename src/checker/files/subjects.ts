import { LabsError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import type { Level } from '../level.ts';
import { OBJECTS, type SharedObject } from '../objects.ts';
import { LEVELS } from '../registry.ts';
import { JEPSEN_WORKLOADS } from './workloads/registry.ts';
import type { JepsenWorkload } from './workloads/workload.ts';

/** Something that `--model` can name. */
export type Subject = Level | SharedObject | JepsenWorkload;

export const SUBJECTS: readonly Subject[] = [...LEVELS, ...OBJECTS, ...JEPSEN_WORKLOADS];

/** Names in Jepsen, Knossos and Elle → ours. */
const ALIASES: ReadonlyMap<string, string> = new Map([
  ['linearizable', 'linearizability'],
  ['serializable', 'serializability'],
  ['strict-serializable', 'strict-serializability'],
  ['strong-serializable', 'strict-serializability'],
  ['strong-session-serializable', 'strong-session-serializability'],
  ['multi-register', 'strict-serializability'],
  ['set-full', 'eventual-set'],
  ['list-append', 'strict-serializability'],
  ['rw-register', 'strict-serializability'],
  ['mutex', 'lock'],
]);

/** @throws LabsError for an unknown name. */
export function findSubject(name: string): Subject {
  const wanted = ALIASES.get(name.toLowerCase()) ?? name.toLowerCase();
  const subject = SUBJECTS.find(({ id }) => id === wanted);
  if (subject !== undefined) return subject;
  throw new LabsError('unknown-model', `there is no consistency level or shared object '${name}'`, {
    hint: suggest(
      name,
      SUBJECTS.map(({ id }) => id),
    ),
  });
}

export function isLevel(subject: Subject): subject is Level {
  return 'check' in subject;
}

export function isSharedObject(subject: Subject): subject is SharedObject {
  return 'model' in subject;
}
