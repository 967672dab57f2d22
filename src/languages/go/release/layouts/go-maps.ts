import { READ_MAX } from '../../../../harness/nodes/variables/value.ts';
import { type GoMemory, type GoType, type GoTypes, KIND } from './go-types.ts';

/** Keys or elements in a bucket. */
interface Column {
  type: GoType;
  offset: number;
  stride: number;
  /** Large values are elsewhere, and the bucket has pointers. */
  isIndirect: boolean;
}

/** The form of a map's buckets, which Go calls groups. */
export interface BucketLayout {
  bucket: GoType;
  keys: Column;
  elements: Column;
}

const SLOTS = 8;
/** This bit of a slot's control byte says that the slot is empty. */
const IS_EMPTY = 128;
export const MAP_HEADER_BYTES = 48;
const TABLE_BYTES = 32;

/** The description of a bucket's type names its parts: `slots`, or `keys` and `elems` in a Go that was built with `mapsplitgroup`. */
export function layoutOf(types: GoTypes, map: GoType): BucketLayout | undefined {
  const bucket = types.part(map, 2);
  const slots = types.field(bucket, 'slots');
  const column = (type: GoType, alone: string, inSlot: string): Column | undefined => {
    const array = slots ?? types.field(bucket, alone);
    if (array?.type.kind !== KIND.array) return undefined;
    const item = types.part(array.type);
    const field = slots === undefined ? { type: item, offset: 0 } : types.field(item, inSlot);
    if (field === undefined) return undefined;
    return { type, offset: array.offset + field.offset, stride: item.size, isIndirect: field.type.size < type.size };
  };
  const [keys, elements] = [column(types.part(map, 0), 'keys', 'key'), column(types.part(map, 1), 'elems', 'elem')];
  return keys && elements && { bucket, keys, elements };
}

/**
 * The addresses of a map's buckets.
 *
 * @param watch hears of other memory that the answer depends on.
 * @see Go's internal/runtime/maps
 */
export function bucketsOf(
  types: GoTypes,
  map: number,
  { bucket }: BucketLayout,
  watch: (at: number, size: number) => void,
): number[] {
  const buckets: number[] = [];
  const add = (first: number, count: number) => {
    for (let index = 0; first !== 0 && index < count && buckets.length < READ_MAX.items; index++) {
      buckets.push(first + index * bucket.size);
    }
  };
  const [first, second] = [types.word(map + 16), types.word(map + 24)];
  if (second === 0) add(first, 1);
  else if (second <= READ_MAX.items) {
    watch(first, 8 * second);
    for (const table of new Set(Array.from({ length: second }, (_, index) => types.word(first + 8 * index)))) {
      watch(table, TABLE_BYTES);
      add(types.word(table + 16), types.word(table + 24) + 1);
    }
  }
  return buckets;
}

/** The addresses of key and element of each slot of a bucket that is in use. */
export function slotsOf({ view }: GoMemory, bucket: number, layout: BucketLayout): [key: number, element: number][] {
  const slots: [number, number][] = [];
  const addressIn = ({ offset, stride, isIndirect }: Column, slot: number) => {
    const at = bucket + offset + slot * stride;
    return isIndirect ? view.getUint32(at, true) : at;
  };
  for (let slot = 0; slot < SLOTS; slot++) {
    if ((view.getUint8(bucket + slot) & IS_EMPTY) === 0)
      slots.push([addressIn(layout.keys, slot), addressIn(layout.elements, slot)]);
  }
  return slots;
}
