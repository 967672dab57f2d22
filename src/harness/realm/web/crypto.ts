import alea from 'seedrandom/lib/alea.js';
import { DOMException } from './dom-exception.ts';

const BYTES_MAX = 65_536;

/**
 * Random values that come from the node's seed, in a stream of their own: no draw here changes what `Math.random`
 * gives.
 */
export function createCrypto(seed: string) {
  const stream = alea(`${seed}/crypto`);

  function getRandomValues<View extends ArrayBufferView>(view: View): View {
    if (!ArrayBuffer.isView(view)) throw new TypeError('getRandomValues needs a typed array of integers');
    if ([Float32Array, Float64Array, DataView].some((kind) => view instanceof kind))
      throw new DOMException('getRandomValues needs a typed array of integers', 'TypeMismatchError');
    if (view.byteLength > BYTES_MAX)
      throw new DOMException(`getRandomValues fills at most ${BYTES_MAX} bytes`, 'QuotaExceededError');
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
    // Four bytes a draw, lowest first.
    let word = 0;
    for (let i = 0; i < bytes.length; i++) {
      word = i % 4 === 0 ? stream.int32() : word >>> 8;
      bytes[i] = word & 0xff;
    }
    return view;
  }

  /** A random UUID: version 4, variant 1 (RFC 9562). */
  function randomUUID(): string {
    const view = new DataView(getRandomValues(new Uint8Array(16)).buffer);
    view.setUint8(6, (view.getUint8(6) & 0x0f) | 0x40);
    view.setUint8(8, (view.getUint8(8) & 0x3f) | 0x80);
    const hex = Array.from(new Uint8Array(view.buffer), (byte) => byte.toString(16).padStart(2, '0')).join('');
    return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  }

  return { getRandomValues, randomUUID };
}
