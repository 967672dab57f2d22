import { parse } from './parse.ts';
import { type Func, partsOf } from './syntax.ts';

/** Tells whether a `persister.go` saves as the course's does: each argument goes into a field, without any condition. */
export function storesArguments(source: string): boolean {
  const stores = ({ stmts }: Func, param: string) =>
    stmts
      .flatMap(({ assignments }) => assignments)
      .some(
        ({ target, value }) => target.kind === 'field' && value && partsOf(value).some(({ text }) => text === param),
      );
  return parse('persister.go', source)
    .funcs.filter(({ name, receiver }) => receiver !== undefined && name.startsWith('Save'))
    .every(
      (save) =>
        save.stmts.every(({ parent }) => parent === undefined) && save.params.every((param) => stores(save, param)),
    );
}
