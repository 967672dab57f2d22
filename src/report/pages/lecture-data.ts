/** The messages between the lecturer's page of `labs ui` and its server. This file imports nothing, because both use it. */

export interface LectureState {
  number: number;
  title: string;
  questions: readonly QuestionView[];
  /** Name of the question to begin with. */
  first: string;
}

export interface QuestionView {
  /** `13/commit-wait` */
  name: string;
  question: string;
  figure: readonly string[];
  setting: string;
  /** Does the question ask about the system without the rule? */
  isWhatIf: boolean;
  /** The two answers, in an order that gives nothing away. */
  choices: readonly string[];
  rule: string;
  bug: string;
  sliders: readonly Slider[];
}

/** A number that the class may change. */
export interface Slider {
  id: string;
  title: string;
  unit: string;
  values: readonly number[];
  usual: number;
}

export interface PlayRequest {
  name: string;
  /** Id → value, of the sliders that have been moved. */
  numbers: Readonly<Record<string, number>>;
}

export interface PlayedRun {
  seen: string;
  /** `other`: with these numbers, something has happened that is neither of the two answers. */
  outcome: 'answer' | 'anomaly' | 'other';
  /** Name with unit → figure. */
  costs: Readonly<Record<string, number>>;
  /** The picture of the run as SVG, with every text escaped; empty for a question without a picture. */
  scene: string;
}

export type Played = readonly [withRule: PlayedRun, withoutRule: PlayedRun];

/** The things that the page asks for, with their answers. */
export interface LectureActions {
  play(request: PlayRequest): Played;
  /** @returns the path of the page with every event of the run. */
  events(request: PlayRequest & { isRuleOff: boolean }): string;
}
