import type { GoLibrary } from './go-library.ts';
import type { Patch } from './patches.ts';
import { rpc } from './rpc.ts';
import { sockets } from './sockets.ts';
import { testSockets } from './test-sockets.ts';
import { testing } from './testing-patch.ts';

const SOCKETS: Patch = { name: 'sockets', neededBy: 'all', apply: sockets };

/** Further patches for a lab's program that has Go's network packages. */
export const NETWORK_PATCHES: readonly Patch[] = [SOCKETS, { name: 'rpc', neededBy: 'all', apply: rpc }];

/**
 * Further patches for `labs go test`. Few packages depend on theirs, so the rest of the compiled library is shared with
 * the labs. src/languages/go/build/README.md lists each of them by its name.
 */
export const TEST_PATCHES: readonly Patch[] = [
  SOCKETS,
  { name: 'testing', neededBy: 'all', apply: (library) => testing(library, 'wasm') },
  { name: 'test-sockets', neededBy: 'all', apply: testSockets },
  { name: 'gob-time', neededBy: 'all', apply: gobTime },
  { name: 'gob-decoders', neededBy: 'speed', apply: gobDecoders },
  { name: 'gob-encoders', neededBy: 'speed', apply: gobEncoders },
];

/** src/languages/go/guest/system hears the size of each value that is encoded. */
function gobTime(library: GoLibrary): void {
  const file = 'encoding/gob/encoder.go';
  const hook = '$&; if LabsEncoded != nil { LabsEncoded(state.b.Len()) }';
  library.replace(file, /\benc\.encode\(state\.b, value, ut\)/, 'call of encode', hook);
  library.append(file, 'var LabsEncoded func(bytes int)');
}

/**
 * Testers make an encoder and a decoder for every message, and these spend most of their time on the same few types.
 * Here decoders that have received the same definitions share what they make of them. The bytes stay the same.
 *
 * The caches are slices: a goroutine may have to help the collector in the middle of a write to a map.
 */
export function gobDecoders(library: GoLibrary): void {
  const [decoder, decode] = ['encoding/gob/decoder.go', 'encoding/gob/decode.go'];
  library.replace(decoder, /^type Decoder struct \{/m, 'type Decoder', '$& labsSeen *labsTypes;');
  library.replace(decoder, /\bdec := new\(Decoder\)/, 'new Decoder', '$&; dec.labsSeen = &labsNoTypes');
  library.replace(decoder, /\bdec\.recvType\(-id\)/, 'call of recvType', 'dec.labsRecvType(-id)');
  library.replace(decode, /(dec\.err = dec\.)getDecEnginePtr\(/, 'call of getDecEnginePtr', '$1labsEngine(');
  // An engine must not keep the decoder that has compiled it.
  library.replace(decode, /\t(dec\.decodeStruct\(\*enginePtr, value\))/, 'call of decodeStruct', '\tstate.$1');
  library.append(
    decoder,
    `type labsTypes struct { id typeId; bytes string; wire *wireType; next []*labsTypes; engines []labsCompiled }
type labsCompiled struct { id typeId; ut *userTypeInfo; engine **decEngine }
var labsNoTypes labsTypes

func (dec *Decoder) labsRecvType(id typeId) {
	seen, rest := dec.labsSeen, dec.buf.Bytes()
	for _, next := range seen.next {
		if next.id == id && len(rest) >= len(next.bytes) && string(rest[:len(next.bytes)]) == next.bytes {
			dec.buf.Drop(len(next.bytes))
			dec.wireType[id], dec.labsSeen = next.wire, next
			return
		}
	}
	if dec.recvType(id); dec.err != nil { return }
	dec.labsSeen = &labsTypes{id: id, bytes: string(rest[:len(rest)-dec.buf.Len()]), wire: dec.wireType[id]}
	seen.next = append(seen.next, dec.labsSeen)
}

func (dec *Decoder) labsEngine(id typeId, ut *userTypeInfo) (**decEngine, error) {
	seen := dec.labsSeen
	for _, known := range seen.engines {
		if known.id == id && known.ut == ut { return known.engine, nil }
	}
	engine, err := dec.getDecEnginePtr(id, ut)
	if err == nil { seen.engines = append(seen.engines, labsCompiled{id, ut, engine}) }
	return engine, err
}`,
  );
}

/** An encoder needs fewer allocations, no hashes, and no reflection for the definitions of types. The bytes stay the same. */
export function gobEncoders(library: GoLibrary): void {
  const [encoder, slices] = ['encoding/gob/encoder.go', 'encoding/gob/labs_slices.go'];
  library.addOurs('encoding/gob/labs_encoders.go', 'gob-encoders.go');
  library.replace(encoder, /^type Encoder struct \{/m, 'type Encoder', '$& labs labsEncoderParts;');
  library.replace(
    'encoding/gob/type.go',
    /^type userTypeInfo struct \{/m,
    'type userTypeInfo',
    '$& labsFields []reflect.Type;',
  );
  library.replace(encoder, /\benc := new\(Encoder\)/, 'new Encoder', 'return labsNewEncoder(w); $&');
  const fields = /\bfor i := 0; i < st\.NumField\(\)/;
  library.replace(
    encoder,
    fields,
    'loop over fields',
    'if st == ut.base { enc.labsSendFields(w, state, ut); break }; $&',
  );
  library.replace(encoder, /\benc\.sent\[(.+)\] = (info\.id)/g, 'note of a sent type', 'enc.labsNoteSent($1, $2)');
  library.replace(encoder, /\(enc\.sent\[(.+)\]\)/, 'id of a sent type', '(enc.labsSentID($1))');
  for (const file of [encoder, slices])
    library.replace(file, /\benc\.sent\[(.+)\];/g, 'look for a sent type', 'enc.labsSent($1);');
  library.replace(slices, /\blen\(state\.enc\.sent\)/g, 'count of sent types', 'state.enc.labsSentCount()');
}
