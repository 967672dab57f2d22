/** The course's 120 s are for 40,000 puts, or 200,000 in 2025. Ours are 2,000, which spend 6 s in the network. */
export const PUTS_MS = 12_000;
