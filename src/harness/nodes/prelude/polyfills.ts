/** Installs the members that `ES2025` lists in `language.ts`. */
import 'core-js/modules/es.array.from-async.js';
import 'core-js/modules/es.data-view.get-float16.js';
import 'core-js/modules/es.data-view.set-float16.js';
import 'core-js/modules/es.iterator.constructor.js';
import 'core-js/modules/es.iterator.drop.js';
import 'core-js/modules/es.iterator.every.js';
import 'core-js/modules/es.iterator.filter.js';
import 'core-js/modules/es.iterator.find.js';
import 'core-js/modules/es.iterator.flat-map.js';
import 'core-js/modules/es.iterator.for-each.js';
import 'core-js/modules/es.iterator.from.js';
import 'core-js/modules/es.iterator.map.js';
import 'core-js/modules/es.iterator.reduce.js';
import 'core-js/modules/es.iterator.some.js';
import 'core-js/modules/es.iterator.take.js';
import 'core-js/modules/es.iterator.to-array.js';
import 'core-js/modules/es.map.group-by.js';
import 'core-js/modules/es.math.f16round.js';
import 'core-js/modules/es.object.group-by.js';
import 'core-js/modules/es.promise.try.js';
import 'core-js/modules/es.promise.with-resolvers.js';
import 'core-js/modules/es.regexp.escape.js';
import 'core-js/modules/es.set.difference.v2.js';
import 'core-js/modules/es.set.intersection.v2.js';
import 'core-js/modules/es.set.is-disjoint-from.v2.js';
import 'core-js/modules/es.set.is-subset-of.v2.js';
import 'core-js/modules/es.set.is-superset-of.v2.js';
import 'core-js/modules/es.set.symmetric-difference.v2.js';
import 'core-js/modules/es.set.union.v2.js';
import { define } from './define.ts';

export { Float16Array } from '@petamoriken/float16';

type Resizable = ArrayBuffer & { resizable: boolean; maxByteLength: number; detached: boolean };

/** Node 20 cannot detach a buffer from inside a realm, so the old buffer only says that it is empty. Its views still work. */
function transfer(from: Resizable, length: number, isResizable: boolean): ArrayBuffer {
  if (from.detached) throw new TypeError('Cannot transfer a detached ArrayBuffer');
  const options = isResizable ? { maxByteLength: from.maxByteLength } : undefined;
  const to: ArrayBuffer = Reflect.construct(ArrayBuffer, [length, options]);
  new Uint8Array(to).set(new Uint8Array(from).subarray(0, length));
  Object.defineProperties(from, { detached: { value: true }, byteLength: { value: 0 } });
  return to;
}

define(ArrayBuffer.prototype, 'transfer', function (this: Resizable, length = this.byteLength) {
  return transfer(this, length, this.resizable);
});
define(ArrayBuffer.prototype, 'transferToFixedLength', function (this: Resizable, length = this.byteLength) {
  return transfer(this, length, false);
});
