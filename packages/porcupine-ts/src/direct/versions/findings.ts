import type { VersionedOperation } from '../../models/model.ts';
import type { Finding, Label, Rule } from '../../verdict/finding.ts';
import { hiddenDifference } from '../findings.ts';
import type { VersionHistory } from './version-history.ts';

/** Versions say by themselves what came first, so a few operations always show the violation. */
function finding(rule: Rule, culprits: readonly number[], sentence: (label: Label) => string): Finding {
  return { rule, culprits: [...new Set(culprits)], isWitness: true, sentence };
}

/** No state explains the answer to an operation. */
export function impossible(operation: number): Finding {
  return finding(
    'wrong-refusal',
    [operation],
    (label) => `${label(operation)} was refused for lack of the key that it was to make`,
  );
}

/** Two operations replaced one version, or show different values for one. */
export function sameVersion({ operations }: VersionHistory, first: number, second: number): Finding {
  const writes = [first, second].filter((place) => operations[place]?.kind === 'write');
  const shown = operations[second]!.version + (operations[second]!.kind === 'write' ? 1 : 0);
  return finding('same-version', [first, second], (label) =>
    writes.length === 2
      ? `${label(first)} and ${label(second)} both replaced version ${shown - 1}: only one can have found it`
      : `${label(first)} and ${label(second)} have different values for version ${shown}` +
        hiddenDifference(operations[first]!.value, operations[second]!.value),
  );
}

/** An operation shows that a version was replaced, but nobody can have done that by then. */
export function nobodyWrote(
  { operations, callAt, returnAt }: VersionHistory,
  version: number,
  shownBy: number,
): Finding {
  const shown = operations[shownBy]!;
  const isNext = shown.kind === 'read' && shown.version === version + 1;
  const refused = operations.findIndex(
    (operation, place) =>
      operation?.kind === 'refused' &&
      operation.version === version &&
      callAt[place]! <= returnAt[shownBy]! &&
      (!isNext || operation.value === shown.value),
  );
  if (refused >= 0) {
    return finding('hidden-write', [refused, shownBy], (label) =>
      isNext
        ? `${label(refused)} was refused, but took effect: ${label(shownBy)} shows that`
        : `${label(shownBy)} needs a version above ${version}, but ${label(refused)} was refused, and no other put had replaced that version`,
    );
  }
  return finding('phantom', [shownBy], (label) =>
    isNext
      ? `${label(shownBy)} returned a value that nobody had written as version ${version + 1}`
      : `${label(shownBy)} needs a version above ${version}, but no put had created one`,
  );
}

/** Two operations that contradict each other about the change from `version` to the next. */
interface Contradiction {
  readonly version: number;
  /** It shows that the change was made, and had returned when the later one was called. */
  readonly earlier: number;
  /** It shows that the change had not been made. */
  readonly later: number;
  /** The operation that shows that the earlier one made the change, where that does not know by itself. */
  readonly shownBy?: number | undefined;
  /** If the later one is a put without an effect: an operation that has found its version after it. */
  readonly stillSeenBy?: number | undefined;
}

export function outOfOrder(
  { operations }: VersionHistory,
  { version, earlier, later, shownBy, stillSeenBy }: Contradiction,
): Finding {
  const [before, after] = [operations[earlier]!, operations[later]!];
  if (after.version > version) return idle(after.kind, later, stillSeenBy ?? earlier);
  const culprits = shownBy === undefined ? [earlier, later] : [earlier, shownBy, later];
  if (after.kind === 'read') {
    return finding(before.kind === 'read' ? 'order-read' : 'stale-read', culprits, (label) =>
      after.version === 0
        ? `${label(later)} found no key: ${label(earlier)} had ` +
          `${before.kind === 'read' ? 'shown' : 'written'} it before that call`
        : `${label(later)} returned an old value: ${label(earlier)} had ` +
          `${before.kind === 'read' ? 'shown a newer one' : 'replaced it'} before that get was called`,
    );
  }
  if (before.kind === 'read' && before.version === after.version + 1) {
    return finding(
      'future-read',
      [later, earlier],
      (label) => `${label(earlier)} shows what ${label(later)} wrote, but had returned before that was called`,
    );
  }
  return finding('order-append', culprits, (label) =>
    after.kind === 'write'
      ? `${label(later)} replaced a version that was gone: ${label(earlier)} had shown that before that put was called`
      : `${label(earlier)} had returned before ${label(later)} was called, but the versions allow only the opposite order`,
  );
}

/**
 * The version that a put named was in place from its call to its return, but the put did not replace it.
 *
 * @param shownBy an operation that found the version, too, where the put alone does not tell.
 */
export function idle(kind: VersionedOperation['kind'], put: number, shownBy: number | undefined): Finding {
  const culprits = shownBy === undefined ? [put] : [shownBy, put];
  const shown = (label: Label): string => (shownBy === undefined ? '' : `, as ${label(shownBy)} shows`);
  const [rule, what] =
    kind === 'refused' ? (['wrong-refusal', 'was refused'] as const) : (['enclosed', 'had no effect'] as const);
  return finding(
    rule,
    culprits,
    (label) => `${label(put)} ${what}, although its version was the right one all the while${shown(label)}`,
  );
}

/** A put was refused for its version, but there was no key yet. */
export function noVersionToRefuse(put: number): Finding {
  return finding(
    'wrong-refusal',
    [put],
    (label) => `${label(put)} was refused for its version, although there was no such key`,
  );
}
