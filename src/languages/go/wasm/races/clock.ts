/** A vector clock: slot of a goroutine → the latest time of that goroutine which has happened before. */
export type Clock = number[];

/** Lets a clock come after another one, too. */
export function join(clock: Clock, other: Clock | undefined): void {
  if (other === undefined) return;
  const common = Math.min(clock.length, other.length);
  for (let slot = 0; slot < common; slot++) if (other[slot]! > clock[slot]!) clock[slot] = other[slot]!;
  for (let slot = common; slot < other.length; slot++) clock.push(other[slot]!);
}

export function assign(clock: Clock, other: Clock): void {
  const common = Math.min(clock.length, other.length);
  for (let slot = 0; slot < common; slot++) clock[slot] = other[slot]!;
  for (let slot = common; slot < clock.length; slot++) clock[slot] = 0;
  for (let slot = common; slot < other.length; slot++) clock.push(other[slot]!);
}
