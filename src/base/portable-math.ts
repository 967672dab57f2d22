/**
 * `log` and `exp` with the same bits on every machine. JavaScript leaves the last bit of those of `Math` open, and a
 * compiler for arm64 may fuse the multiplications and additions in V8's. The four basic operations are exact everywhere.
 *
 * Method, coefficients and order of operations are those of fdlibm's `e_log.c` and `e_exp.c`, which V8 follows. So the
 * results are V8's on x64, with which the released tokens were made.
 */

/** ln 2 in two parts. The product of the first with an exponent is exact. */
const [LN2_HIGH, LN2_LOW] = [6.931471803691238e-1, 1.9082149292705877e-10];
/** Minimax polynomials: of (log((1 + s) / (1 - s)) - 2s) / s, and of r (e^r + 1) / (e^r - 1) - 2. */
const [L1, L2, L3, L4, L5, L6, L7] = [
  6.666666666666735e-1, 3.999999999940942e-1, 2.857142874366239e-1, 2.2222198432149784e-1, 1.818357216161805e-1,
  1.5313837699209373e-1, 1.4798198605116586e-1,
];
const [E1, E2, E3, E4, E5] = [
  1.6666666666666602e-1, -2.7777777777015593e-3, 6.613756321437934e-5, -1.6533902205465252e-6, 4.1381367970572385e-8,
];
/** Beyond these, e^x is infinite or zero. */
const [EXP_MAX, EXP_MIN] = [7.09782712893384e2, -7.451332191019411e2];

/** The high word of a double has a sign, the exponent plus this bias, and so many bits of the fraction. */
const [BIAS, FRACTION_BITS] = [1_023, 20];
const FRACTION = (1 << FRACTION_BITS) - 1;
const bits = new DataView(new ArrayBuffer(8));

function highWord(x: number): number {
  bits.setFloat64(0, x);
  return bits.getInt32(0);
}

/** @param exponent a whole number from -1,022 to 1,023. */
export function powerOfTwo(exponent: number): number {
  bits.setInt32(0, (exponent + BIAS) << FRACTION_BITS);
  bits.setInt32(4, 0);
  return bits.getFloat64(0);
}

/** The natural logarithm, with an error below one unit in the last place. */
export function log(x: number): number {
  if (!(x > 0)) return x === 0 ? Number.NEGATIVE_INFINITY : Number.NaN;
  if (x === Number.POSITIVE_INFINITY) return x;
  const scale = highWord(x) > FRACTION ? 0 : 54;
  const high = highWord(x * powerOfTwo(scale));
  // x = 2^k (1 + f), and 1 + f is between √2 / 2 and √2.
  const fraction = high & FRACTION;
  const halves = (fraction + 0x95f64) >> FRACTION_BITS;
  const k = (high >> FRACTION_BITS) - BIAS - scale + halves;
  bits.setInt32(0, ((BIAS - halves) << FRACTION_BITS) | fraction);
  const f = bits.getFloat64(0) - 1;
  if (((fraction + 2) & FRACTION) < 3) return k * LN2_HIGH - (f * f * (0.5 - (1 / 3) * f) - k * LN2_LOW - f);
  const s = f / (2 + f);
  const z = s * s;
  const w = z * z;
  const rest = z * (L1 + w * (L3 + w * (L5 + w * L7))) + w * (L2 + w * (L4 + w * L6));
  if (fraction < 0x6147a || fraction > 0x6b851) return k * LN2_HIGH - (s * (f - rest) - k * LN2_LOW - f);
  const halfSquare = 0.5 * f * f;
  return k * LN2_HIGH - (halfSquare - (s * (halfSquare + rest) + k * LN2_LOW) - f);
}

/** e^x, with an error below one unit in the last place. */
export function exp(x: number): number {
  if (!(x <= EXP_MAX)) return x * Number.POSITIVE_INFINITY;
  if (x < EXP_MIN) return 0;
  if (x === 1) return Math.E;
  const size = highWord(x) & 0x7fffffff;
  if (size < 0x3e300000) return 1 + x;
  // x = k ln 2 + r, and r is at most half of ln 2.
  const sign = x < 0 ? -1 : 1;
  const k = size <= 0x3fd62e42 ? 0 : size < 0x3ff0a2b2 ? sign : (Math.LOG2E * x + sign / 2) | 0;
  const [high, low] = [x - k * LN2_HIGH, k * LN2_LOW];
  const r = high - low;
  const t = r * r;
  const c = r - t * (E1 + t * (E2 + t * (E3 + t * (E4 + t * E5))));
  // In two steps, since 2^k itself may be out of range.
  return (1 - (low - (r * c) / (2 - c) - high)) * powerOfTwo(k >> 1) * powerOfTwo(k - (k >> 1));
}

/** For a positive base. */
export function power(base: number, exponent: number): number {
  return exponent === 0 ? 1 : exp(exponent * log(base));
}
