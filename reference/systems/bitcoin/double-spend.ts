/**
 * The probability that an attacker catches up (paper, section 11).
 *
 * @param q the attacker's share of the hash power, below one half.
 * @param z number of blocks for which the payee waits. The number of blocks that the attacker finds in the meantime is
 * a Poisson variable, provided that the z blocks take exactly their average time.
 */
export function nakamotoSuccess(q: number, z: number): number {
  const lambda = (z * q) / (1 - q);
  let sum = 0;
  // e^-λ λ^k / k! in logarithms, because λ is in the hundreds.
  let logPoisson = -lambda;
  for (let k = 0; k <= z; k++) {
    if (k > 0) logPoisson += Math.log(lambda / k);
    sum += Math.exp(logPoisson) * (1 - catchUp(q, z - k));
  }
  return 1 - sum;
}

/**
 * The same probability without the approximation. The time for z blocks varies, so the attacker's number of blocks has
 * a negative binomial distribution (Rosenfeld 2014, "Analysis of hashrate-based double-spending").
 *
 * @param lead number of blocks by which the secret chain has to be longer than the public one. Nakamoto and Rosenfeld
 * use 0, because they give the attacker one block in advance.
 */
export function exactSuccess(q: number, z: number, lead = 0): number {
  let failure = 0;
  let logChance = z * Math.log(1 - q);
  for (let k = 0; k < z + lead; k++) {
    if (k > 0) logChance += Math.log((q * (z + k - 1)) / k);
    failure += Math.exp(logChance) * (1 - catchUp(q, z + lead - k));
  }
  return 1 - failure;
}

/** The number of confirmations that make a double spend less likely than `risk`; by default as in the paper. */
export function confirmationsFor(q: number, risk: number, success = nakamotoSuccess): number {
  let z = 0;
  while (success(q, z) >= risk) z++;
  return z;
}

/** The probability that an attacker who is this many blocks behind ever catches up (the gambler's ruin). */
function catchUp(q: number, behind: number): number {
  return behind <= 0 || q >= 0.5 ? 1 : Math.exp(behind * Math.log(q / (1 - q)));
}
