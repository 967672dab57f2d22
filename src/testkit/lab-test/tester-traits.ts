/** The places of a MapReduce job. Folders are relative to the hand-out's `src`. */
interface JobLayout {
  coordinatorFolder: string;
  /** The tester reads the output here. In 2026 the last eight characters are random. */
  workerFolder: string;
  /** The start of the path of each input, as the coordinator gets it. In 2026 only workers can open such a path. */
  inputPrefix: string;
  /** The sizes of the inputs, in the order of their names. */
  inputBytes: readonly number[];
}

/** The ways in which the course's testers differ from each other, as far as a solution in Go can tell. */
interface TesterTraits {
  /** Does the tester call `Kill`? Otherwise it ends the server's process. */
  callsKill: boolean;
  /** Do all servers and clerks run in one process, with one set of package variables and of types registered with gob? */
  sharesProcess: boolean;
  /** Does labrpc decode a request into the handler's type? Otherwise the caller must pass exactly that type. */
  convertsArguments: boolean;
  /** Does the tester of Raft read `applyCh` before `Make` has returned? */
  readsApplyChEarly: boolean;
  /** Does it call `CondInstallSnapshot`? That ended in 2023, which runs as 2022 here: the method is called if it exists. */
  asksBeforeInstalling: boolean;
  /** Do its tests with snapshots skip a command whose index is too low, such as 0? Otherwise they fail. */
  skipsOldCommands: boolean;
  /** Does a snapshot in its tests of Raft hold the last index and all commands? Otherwise it holds only the last command. */
  snapshotsWholeLog: boolean;
  job: JobLayout;
}

const INPUTS = { inputBytes: [138_885, 453_168, 441_033, 540_174, 594_262, 139_054, 581_863, 412_665] };

const OF_2020: TesterTraits = {
  callsKill: true,
  sharesProcess: true,
  convertsArguments: false,
  readsApplyChEarly: true,
  asksBeforeInstalling: false,
  skipsOldCommands: true,
  snapshotsWholeLog: false,
  job: { ...INPUTS, coordinatorFolder: 'main/mr-tmp', workerFolder: 'main/mr-tmp', inputPrefix: '../' },
};

/** Each year with its changes. */
const CHANGES: readonly (readonly [year: number, changes: Partial<TesterTraits>])[] = [
  [2021, { readsApplyChEarly: false, asksBeforeInstalling: true }],
  [2022, { skipsOldCommands: false, snapshotsWholeLog: true }],
  [2023, { asksBeforeInstalling: false }],
  [
    2026,
    {
      callsKill: false,
      sharesProcess: false,
      convertsArguments: true,
      job: { ...INPUTS, coordinatorFolder: 'mr', workerFolder: 'mr/mr-tmp-Xq3vT8bK', inputPrefix: '../../main/' },
    },
  ],
];

/** @param year that of a run's variation. */
export function testerTraits(year = 2022): TesterTraits {
  return Object.assign({}, OF_2020, ...CHANGES.filter(([since]) => since <= year).map(([, changes]) => changes));
}

/** The traits that a program in Go is told, in the order of `src/languages/go/guest/node/traits.go`. */
const TOLD = [
  'callsKill',
  'sharesProcess',
  'convertsArguments',
  'readsApplyChEarly',
  'asksBeforeInstalling',
  'skipsOldCommands',
] as const;

/** A bit for each of these in which a year differs from 2022, and then one for a lab whose clerks share no counters. */
export function traitBits(year?: number, isolatesClerks = false): number {
  const [own, usual] = [testerTraits(year), testerTraits(2022)];
  const flags = [...TOLD.map((name) => own[name] !== usual[name]), isolatesClerks];
  return flags.reduce((bits, flag, place) => bits | (Number(flag) << place), 0);
}
