/**
 * Kinds of faults. A system says which kinds it tolerates, so that a new plan changes no system:
 *
 * - `crash`: one server stops, and comes back with what it has stored;
 * - `crashes`: a second server stops before the first one has come back;
 * - `client-crash`: clients stop in the middle of a request, and start again without their memory;
 * - `partition`: some nodes cannot reach others;
 * - `delivery`: messages are lost, late, or arrive twice;
 * - `power-cut`: all nodes stop at once, and come back;
 * - `drift`: a clock runs at another speed, within the margin that leases leave;
 * - `clocks`: clocks are wrong by more than their bound;
 * - `majority`: an attacker has most of the votes, or of the hash power;
 * - `lies`: a server shows its clients what is not true.
 */
export type FaultClass =
  | 'crash'
  | 'crashes'
  | 'partition'
  | 'delivery'
  | 'power-cut'
  | 'client-crash'
  | 'drift'
  | 'clocks'
  | 'majority'
  | 'lies';
