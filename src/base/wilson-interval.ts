/** Quantile of the normal distribution for 95 %. */
const Z = 1.96;

/** Fewest trials for which an interval says anything. */
const TRIALS_MIN = 5;

/**
 * Wilson's 95 % interval of a proportion. Unlike the textbook's normal approximation, the interval stays within 0 and
 * 1, and has a width even when all trials or none succeeded. Undefined for fewer than five trials.
 *
 * @see Brown, Cai & DasGupta 2001, Interval Estimation for a Binomial Proportion
 */
export function wilsonInterval(successes: number, trials: number): { low: number; high: number } | undefined {
  if (trials < TRIALS_MIN) return undefined;
  const share = successes / trials;
  const scale = 1 + (Z * Z) / trials;
  const centre = (share + (Z * Z) / (2 * trials)) / scale;
  const half = (Z * Math.sqrt((share * (1 - share)) / trials + (Z * Z) / (4 * trials * trials))) / scale;
  return { low: Math.max(0, centre - half), high: Math.min(1, centre + half) };
}
