import { isAbsent } from '../../scenarios/protocol.ts';
import { type FieldKinds, VALUE_KINDS, type ValueKind } from '../../testkit/lab-test/user-scenario.ts';
import type { DeclaredKinds } from './declared-kinds.ts';

/**
 * The kinds that students may give to the fields which a lab reads: those that its solutions have shown, and those that its types
 * allow. A field is left out if it may have anything, or if no solution has it.
 */
export function allowedKinds(surveys: readonly FieldKinds[], declared: DeclaredKinds): FieldKinds {
  const sources = new Set(surveys.flatMap((survey) => Object.keys(survey)));
  const allowed = [...sources].sort().map((source) => {
    const reads = surveys.flatMap((survey) => Object.entries(survey[source] ?? {}));
    const fields = [...Map.groupBy(reads, ([name]) => name)].flatMap(([name, own]) => {
      const kinds = allowedFor(
        source,
        name,
        own.flatMap(([, shown]) => shown),
        declared,
      );
      return kinds === undefined ? [] : [[name, kinds] as const];
    });
    return [source, Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1)))] as const;
  });
  return Object.fromEntries(allowed.filter(([, fields]) => Object.keys(fields).length > 0));
}

function allowedFor(
  source: string,
  name: string,
  shown: readonly ValueKind[],
  declared: DeclaredKinds,
): ValueKind[] | undefined {
  const field = name.replace(/(\[\])+$/, '');
  const depth = (name.length - field.length) / '[]'.length;
  if (shown.every((kind) => kind === 'missing') || (field !== '' && !declared.isField(field))) return undefined;
  const method = source.slice(source.indexOf('.') + 1);
  const others = declared.kindsOf(field || method, depth);
  if (others === undefined) return undefined;
  const all = new Set([...shown, ...others]);
  // An array may be shorter than the solution's.
  if (depth > 0) all.add('missing');
  // Go has only nil for what is optional, and JSON has only null for a result that is undefined.
  if (all.has('missing')) all.add('null');
  const isUntyped = others.length === 0 && shown.every(isAbsent);
  return VALUE_KINDS.filter((kind) => all.has(kind) || (isUntyped && !isAbsent(kind)));
}
