import { LIBRARY_SWITCH } from '../../wasm/library-switches.ts';
import { IN_SLICE, SIGNAL } from '../../wasm/races/signals.ts';
import type { GoLibrary } from './go-library.ts';

const [ENCODE, ENCODER] = ['encoding/gob/encode.go', 'encoding/gob/encoder.go'];

/** With its switch on, gob remembers what it has made of types, and of the elements of slices. The bytes stay the same. */
export function gobMemo(library: GoLibrary): void {
  root(library);
  types(library);
  slices(library);
}

/** The memo hangs on a variable of the runtime, so that `runtime.GC` can forget it. */
function root(library: GoLibrary): void {
  library.prepend('runtime/mgc.go', 'GC', 'LabsGobMemo = nil');
  library.append('runtime/mgc.go', 'var LabsGobMemo unsafe.Pointer');
}

function types(library: GoLibrary): void {
  library.addOurs('encoding/gob/labs_types.go', 'gob-types.go', { labsRemembersGobAt: LIBRARY_SWITCH.remembersGob });
  library.prepend(
    'encoding/gob/type.go',
    'validUserType',
    'if labsIsOn() { if known := labsUserType($1); known != nil { return known, nil } }',
  );
  const name = /\b(\w+), (\w+) := concreteTypeToName\.Load\(ut\.base\)/;
  library.replace(
    ENCODE,
    name,
    'name of a type',
    'var $1 interface{}; var $2 bool; if labsIsOn() { $1, $2 = labsName(ut) } else { $1, $2 = concreteTypeToName.Load(ut.base) }',
  );
  library.replace(
    ENCODER,
    /\benc\.encode\(state\.b, reflect\.ValueOf\(info\.wire\), wireTypeUserInfo\)/,
    'definition of a type',
    'if labsIsOn() { enc.labsDefine(state.b, info) } else { $& }',
  );
}

function slices(library: GoLibrary): void {
  const constants = {
    labsIsAsideAt: LIBRARY_SWITCH.isAside,
    labsMute: SIGNAL.mute,
    labsUnmute: SIGNAL.unmute,
    labsReadAll: SIGNAL.readAll,
    labsInSlice: IN_SLICE,
  };
  library.addOurs('encoding/gob/labs_slices.go', 'gob-slices.go', constants);
  library.replace(
    ENCODE,
    /\bstate\.enc\.encodeArray\((state\.b, slice, \*elemOp, elemIndir), slice\.Len\(\), helper\)/,
    'call of encodeArray',
    'if labsIsOn() { state.enc.labsEncodeSlice($1, helper) } else { $& }',
  );
  library.replace(ENCODE, /\bfor mi\.Next\(\) \{/, 'loop over a map', 'for enc.labsNext(mi) {');
}
