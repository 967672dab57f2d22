/**
 * The patches that the native machine shares with WebAssembly. They read their switches at fixed addresses, which the host of a
 * module writes. Here these addresses become those of variables in `src/languages/go/release/guest/native/simulation`.
 */

import { collector } from '../collector.ts';
import type { GoLibrary } from '../go-library.ts';
import { gobMemo } from '../gob.ts';
import { gobDecoders, gobEncoders } from '../test-patches.ts';
import { hook, importRuntime } from './edits.ts';

const GOB = 'encoding/gob';

/** @param isRace true for Go's race detector, which would take gob's shared tables for races. It gets Go's own gob. */
export function sharedPatches(library: GoLibrary, isRace: boolean): void {
  collector(library);
  library.replace('runtime/rand.go', /(func labsAside\(\) \*uint32 \{).*/, 'switch', '$1 return &labsIsAside }');
  rebind(library, 'runtime/labs_collector.go', 'labsGarbageBytesAt', 'unsafe.Pointer(&labsGarbage)');
  if (!isRace) quickGob(library);
  gobCosts(library);
}

function gobCosts(library: GoLibrary): void {
  const file = `${GOB}/encoder.go`;
  hook(library, file, 'NewEncoder', 'labs.LabsBeginMessage()');
  library.replace(file, /^type Encoder struct \{/m, 'type Encoder', '$& labsCopied int;');
  const encode = /\benc\.encode\(state\.b, value, ut\)/;
  library.replace(
    file,
    encode,
    'call of encode',
    'enc.labsCopied = 0; $&; labs.LabsEncoded(state.b.Len(), enc.labsCopied)',
  );
  // The flag is set within a slice that gob may remember. Whether it does must not change the run.
  for (const name of ['encString', 'encUint8Array'])
    library.prepend(
      `${GOB}/encode.go`,
      name,
      'if enc := $2.enc; !enc.countState.sendZero { enc.labsCopied += $3.Len() }',
    );
}

function quickGob(library: GoLibrary): void {
  for (const patch of [gobMemo, gobDecoders, gobEncoders]) patch(library);
  rebind(library, `${GOB}/labs_types.go`, 'labsRemembersGobAt', 'runtime.LabsRemembersGobAt()');
  importRuntime(library, `${GOB}/labs_slices.go`);
  rebind(library, `${GOB}/labs_slices.go`, 'labsIsAsideAt', 'labs.LabsIsAsideAt()');
  // On the real clock several threads run, so encoders and decoders share nothing.
  library.replace(
    `${GOB}/decoder.go`,
    /\bdec\.labsSeen = &labsNoTypes/,
    'shared types',
    '$&; if !labsIsOn() { dec.labsSeen = new(labsTypes) }',
  );
  library.replace(`${GOB}/encoder.go`, /\bif st == ut\.base\b/, 'shared fields', '$& && labsIsOn()');
}

function rebind(library: GoLibrary, file: string, name: string, address: string): void {
  library.replace(file, new RegExp(`^const ${name} = \\d+`, 'm'), `switch ${name}`, `var ${name} = ${address}`);
}
