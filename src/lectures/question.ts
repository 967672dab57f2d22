import type { SourcePatch } from '../runner/submission/source-patch.ts';
import type { LectureSystem } from './compare/system.ts';
import type { Topology } from './compare/topology.ts';
import type { Stage } from './stage.ts';

/** A rule of a system, and the mistake of a system without it. A planted bug is one. */
export interface RuleOff {
  /** The rule with its source: `commit wait: delay until TS < TT.now().earliest (lecture 13)`. */
  rule: string;
  /** The mistake, as a sentence. */
  bug: string;
  /** The mistake as changes of the system's source. */
  patches?: readonly SourcePatch[];
  /** The same system set up in another way, where the rule is a matter of its set-up. */
  playedOn?: LectureSystem;
}

type Change = Omit<SourcePatch, 'file'> | { remove: string };

/** Patches of one file in `reference/systems`. */
export function inFile(file: string, ...changes: Change[]): SourcePatch[] {
  return changes.map((change) =>
    'remove' in change ? { file, find: change.remove, replace: '' } : { file, ...change },
  );
}

/** Matches a line such as `S1 → S2: vote (late) ⇒ term 2`. */
export type StepPattern = string | RegExp;

interface Setting {
  system: LectureSystem;
  topology: Topology;
}

/** A question of a lecture that runs: a schedule on a system, and the answer that it must give. */
export type Question = { id: string } & Script & Setting & DecidingRule;

type Entry = Script & Partial<Setting> & DecidingRule;

/** The rule is switched off by a planted bug of the system, or by a change that only this question knows. */
type DecidingRule = { plantedBug: string } | RuleOff;

interface Script {
  /** The lecture's question in plain words. */
  question: string;
  /** Lines that belong on the blackboard with the question, in a fixed-width font: logs, or a history. */
  figure?: readonly string[];
  /**
   * The question asks about the system without the rule: “What if the head answered?” So the class is told the
   * {@link anomaly} first, and the {@link answer} is what the real system does.
   */
  whatIf?: true;
  /** Plays the schedule and says in a few words what was seen. */
  play(stage: Stage): Promise<string>;
  /** The outcome with the rule. */
  answer: string;
  /** The outcome without the rule. */
  anomaly: string;
  /**
   * The step that decides the answer, in the run with the rule and in the run without it. Each is a part of the step's
   * line, as `labs lecture` prints it. Absent if no single step decides: the question then has no picture.
   */
  decidedBy?: readonly [withRule: StepPattern, withoutRule: StepPattern];
}

/** Questions about one system on one topology, unless they name others. Each key is an id, unique within the subject. */
export function askedAbout(system: LectureSystem, topology: Topology, byId: Record<string, Entry>): Question[] {
  return Object.entries(byId).map(([id, question]) => ({ id, system, topology, ...question }));
}

/** A lecture with its questions that run, in the order in which they are asked. */
export interface Lecture {
  number: number;
  /** The folder of the questions, and a name for the lecture on the command line. Four lectures share `raft`. */
  subject: string;
  title: string;
  questions: readonly Question[];
}

/** `13/commit-wait` */
export function nameOf({ number }: Lecture, { id }: Question): string {
  return `${number}/${id}`;
}
