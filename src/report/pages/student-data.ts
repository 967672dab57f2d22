/** The messages between the student's page of `labs ui` and its server. This file imports only types, because both use it. */

import type { Divergence } from '../../failures/diff/divergence.ts';
import type { Variation } from '../../harness/variation.ts';
import type { Verdict } from '../../runner/verdict/points.ts';
import type { VerdictLine } from '../verdict-lines.ts';
import type { RunPageData } from './run-page-data.ts';

export interface StudentState {
  folder: FolderView;
  parts: readonly PartView[];
  /** Of the parts that are watched. */
  score: Score;
  status: Status;
  /** Each test is a field, so that only the tests that change are sent. */
  [test: `test ${string}`]: TestView;
}

/** The required points, and the bonus if one has been earned. While code does not build, the earned points are unknown. */
export type Score = { earned: string | undefined; points: string; bonus?: string };

export interface FolderView {
  name: string;
  course: string;
  language: string;
  hasReference: boolean;
}

export interface PartView {
  id: string;
  title: string;
  /** Ids of the part's tests, without those of the handout that have a port. */
  tests: readonly string[];
  score: Score;
  /** The course's verdict, and then what labs has found beyond it. Each is there as soon as it is known. */
  verdicts: readonly VerdictLine[];
  /** Does the part run again when its code changes? */
  isWatched: boolean;
  /** The reason why a watched part does not run: `after 2A`, `no code yet`, `not begun`. */
  waits: string | undefined;
}

export interface TestView {
  id: string;
  title: string;
  /** True for a test of our own. */
  isExtra: boolean;
  isScenario?: true;
  /** Present for the search of a part, which is in no tally of tests. */
  isSearch?: true;
  /** Present for a test of the handout. Only its seed can be changed. */
  isOriginal?: true;
  /** The name that the terminal uses, too. */
  name: string;
  /** The name in the course's Go suite, which the filter also accepts. */
  goName: string | undefined;
  /** Of a port: the id of the handout's own version of the test, which shares its row. */
  own: string | undefined;
  /** True if the test fails, although the course's tester would pass it. */
  isFurtherFailure: boolean;
  points: number;
  seeds: readonly SeedView[];
  /** The verdict on the test together with `own`. */
  state: SeedView['state'];
  /** Names the files from which the test's lab was last built; undefined while it does not build. */
  build: string | undefined;
  /** Is there code from before the last change? */
  hasEarlier: boolean;
  /** The failure of the first seed that fails. */
  failure: { seed: number; message: string; isOld: boolean } | undefined;
}

/** One seed of a test: a small square on the page. */
export interface SeedView {
  seed: number;
  /** Present for a run in which goroutines are held. */
  hasHolds?: true;
  /** `open`: it has never run. */
  state: Verdict | 'open';
  /** Is the state that of earlier code? */
  isOld: boolean;
  isRunning: boolean;
}

/** A lab that does not build, or a config that cannot be read. */
export interface Problem {
  message: string;
  /** The text in pieces. A piece that names a line has the address that opens it in the editor. */
  details: readonly { text: string; link?: string }[];
  hint: string;
}

export interface Status {
  /** Name of the lab that is being built. */
  building: string | undefined;
  /** Numbers of the runs of today's code that have a verdict, and of all that are going to have one. */
  done: number;
  total: number;
  /** The number of further runs in which the search has tried today's code. */
  searched: number;
  problems: readonly Problem[];
  change: Change | undefined;
  isPaused: boolean;
  /** The failure to look at first. */
  next: RunRequest | undefined;
  /** Sentences about the machine's limits. */
  notes: readonly string[];
  /** The one to fix first comes first. */
  causes: readonly CauseView[];
  /** Are failed runs still to be repeated for their causes? */
  seeksCauses: boolean;
  /** What `labs test` says about the first lab that is still a stub. */
  notBegun: { notes: readonly string[]; next: readonly { command: string; purpose: string }[] } | undefined;
}

/** One mistake, with all that it has led to. */
export interface CauseView {
  label: 'error' | 'warning' | 'note';
  sentence: string;
  /** `raft.go:41`; undefined if the run proves no place. */
  place: string | undefined;
  /** The excerpts, as `labs test` prints them. */
  code: string;
  /** The main line of each excerpt, with its address in the editor. */
  lines: readonly { place: string; link: string }[];
  rows: readonly (readonly [name: string, text: string])[];
  /** `fails 2 tests`; undefined for a warning. */
  reach: string | undefined;
  /** The run that shows it. It has a variation if it was shrunk, or if a stricter check hides the failure. */
  plannedRun: RunRequest;
}

/** The last save. */
export interface Change {
  file: string;
  /** Has the code of some lab become another? A comment leaves it the same. */
  hasEffect: boolean;
  /** Number of verdicts that were known, because the code had been the same before. */
  restored: number;
}

export interface RunName {
  test: string;
  seed: number;
}

export interface RunRequest extends RunName {
  variation?: { [Name in keyof Variation]?: Variation[Name] | undefined } | undefined;
  /** `earlier`: the code before its last change. By default it is today's. */
  code?: 'reference' | 'earlier' | undefined;
}

/** A run that is open. The first tab is the run itself, and the others answer a "what if". */
export interface Tab {
  label: string;
  request: RunRequest;
  /** Of a shrunk run: what has become smaller, and the command that finds the same run. */
  shrunk?: { text: string; command: string | undefined };
  /** The build that was shrunk. Nothing in `shrunk` holds for another one. */
  build?: string | undefined;
}

export interface FaultView {
  position: number;
  atMs: number;
  text: string;
  isRepair: boolean;
}

export interface RunView {
  /** Path of the run's page; undefined when its process was ended, which leaves no record. */
  page: string | undefined;
  /** The command that repeats the run; undefined for one with other code, or with changes that no token names. */
  replay: string | undefined;
  state: Verdict;
  failure: { message: string; actual: string; hint: string; stack: Problem['details'] } | undefined;
  peers: number;
  /** The faults that can be left out. */
  faults: readonly FaultView[];
  /** True if the run has others, on which its test relies. */
  hasFixedFaults: boolean;
  /** The reason why the run tells nothing, or perhaps nothing, about the student's code. */
  caveat: string | undefined;
}

/** A run with added prints. The other fields are those of `PrintedRun`. */
export interface PrintedView {
  /** Path of the run's page. */
  page: string;
  isSame: boolean;
  isAligned: boolean;
  remarks: readonly string[];
}

/** The things that the page asks for, with their answers. */
export interface StudentActions {
  focus(plannedRun: RunName | null): null;
  watch(request: { part: string; isOn: boolean }): null;
  pause(isPaused: boolean): null;
  moreSeeds(test: string): null;
  run(request: RunRequest): RunView;
  /** Null: the runs are the same. */
  compare(requests: readonly [RunRequest, RunRequest]): Divergence | null;
  shrink(request: RunRequest): Omit<Tab, 'label'>;
  /** @param request its prints are written as for `--print`. */
  print(request: { run: RunRequest; prints: readonly string[] }): PrintedView;
  locals(request: RunRequest): RunPageData['quoted'] | undefined;
}
