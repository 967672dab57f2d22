import { known } from '../../../../base/assert.ts';
import { mapSections, Reader, SECTION } from '../../wasm/wasm-format.ts';

/** A function of a module, as its callers see it. */
export interface Callee {
  /** As the linker spells it: `sync.(*Mutex).Lock` is `sync.__Mutex_.Lock`. */
  name: string;
  parameters: number;
  results: number;
}

export interface ModuleFunctions {
  /** All functions by their numbers, imports first. */
  callees: readonly Callee[];
  imported: number;
  /** Number of the module's types. */
  types: number;
}

/** The section with the names of the functions. Only instrumenting needs it. */
export const NAME_SECTION = 'name';

export function readFunctions(file: Uint8Array): ModuleFunctions {
  const types: Omit<Callee, 'name'>[] = [];
  const callees: Callee[] = [];
  let imported = 0;
  mapSections(file, (id, content) => {
    const reader = new Reader(content, 0);
    const skipList = () => reader.take(reader.number()).length;
    const add = () => callees.push({ name: '', ...known(types[reader.number()], 'type of a function') });
    if (id === SECTION.custom) {
      if (reader.text() !== NAME_SECTION) return undefined;
      // The kind and the size of the list.
      reader.byte();
      reader.number();
    } else if (id > SECTION.function) return undefined;
    for (let count = reader.number(); count > 0; count--) {
      if (id === SECTION.custom) known(callees[reader.number()], 'function with a name').name = reader.text();
      else if (id === SECTION.function) add();
      else if (id === SECTION.type) {
        reader.byte();
        types.push({ parameters: skipList(), results: skipList() });
      } else {
        skipList();
        skipList();
        reader.byte();
        imported = add();
      }
    }
    return undefined;
  });
  return { callees, imported, types: types.length };
}
