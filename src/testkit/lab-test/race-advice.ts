import type { DataRace, RacingAccess, Way } from '../../harness/nodes/data-race.ts';

/** The first rule that fits gives the advice. `blamed` has no lock, unless both have one. */
const RULES: readonly (readonly [fits: (blamed: RacingAccess, other: RacingAccess) => boolean, advice: string])[] = [
  [
    (blamed) => blamed.way === 'rpc' && !blamed.isWrite,
    'an RPC reads its arguments and its reply without your lock, and a slice or a map in them still shares its elements with your state. Copy them while you hold the lock: append([]Entry(nil), rf.log[next:]...)',
  ],
  [
    either('rpc'),
    'Call writes the reply when it returns. Declare a new reply for every call, inside the goroutine that makes it, and read it only after Call has returned',
  ],
  [
    (blamed, other) => blamed.lock?.isShared === true && other.lock !== undefined && blamed.isWrite,
    'RLock lets several goroutines in at once, so it protects no write. Use Lock where you write',
  ],
  [
    (blamed, other) => blamed.lock !== undefined && other.lock !== undefined,
    'the two goroutines hold different locks, which do not exclude each other. Guard the variable with one lock everywhere, and never copy a struct that contains a mutex',
  ],
  [
    either('atomic'),
    'an atomic operation protects a variable only if every access is atomic. Use sync/atomic at both lines, or the same lock at both',
  ],
  [
    either('random'),
    'a *rand.Rand is not safe for concurrent use. Use it only under one lock, or call the functions of the package, such as rand.Intn',
  ],
  [
    either('channel'),
    'nothing orders this send and the close of its channel, so the send may panic. Let only the sender close the channel, or leave it open',
  ],
  [
    either('map'),
    'a Go map is not safe for concurrent use, and the runtime may end the server with "concurrent map writes". Hold the same lock at every use, also for len, range and delete',
  ],
  [
    (blamed) => blamed.way === 'print',
    'printing reads its arguments, too. Move the print under the lock, or print copies that you made under it',
  ],
  [
    (blamed) => blamed.way === 'gob',
    'the encoder reads your state while another goroutine may change it. Hold the lock until the state is encoded and saved',
  ],
  [
    (blamed) => blamed.isLockUnknown === true,
    'hold the same lock at both lines, also for a read. A copy of a slice still shares its elements, and a variable that a closure captures is shared',
  ],
  [
    (blamed, other) => blamed.lock === undefined && other.lock === undefined,
    'neither goroutine holds a lock. Guard the variable with one, or give each goroutine a copy and send the result over a channel. A variable that a closure captures is shared',
  ],
  [
    (blamed) => blamed.isWrite,
    'hold the same lock for this write as the other goroutine does, also in a goroutine that was started while the lock was held',
  ],
];

/** Says what to do about this kind of race. */
export function raceAdvice([blamed, other]: readonly [RacingAccess, RacingAccess]): string {
  return (
    RULES.find(([fits]) => fits(blamed, other))?.[1] ??
    'a read needs the lock, too, even in a condition or in the arguments of DPrintf. Copy the value into a local variable while you hold the lock; a copy of a slice still shares its elements'
  );
}

/** The two accesses, beginning with the one that more likely needs a change. */
export function blamedFirst({ earlier, later }: DataRace): [RacingAccess, RacingAccess] {
  const guilt = ({ lock, way, isWrite }: RacingAccess) => {
    if (way === 'atomic') return 0;
    if (lock !== undefined) return lock.isShared && isWrite ? 2 : 1;
    return (way === 'rpc' ? 5 : 3) + Number(isWrite);
  };
  const order = guilt(later) - guilt(earlier) || (lineOf(earlier) < lineOf(later) ? -1 : 1);
  return order > 0 ? [later, earlier] : [earlier, later];
}

/** `module/raft/raft.go:87`; empty for labrpc's own work. */
export function lineOf({ frames: [frame = ''] }: RacingAccess): string {
  return /\(([^()]*)\)$/.exec(frame)?.[1] ?? '';
}

function either(way: Way): (blamed: RacingAccess, other: RacingAccess) => boolean {
  return (blamed, other) => blamed.way === way || other.way === way;
}
