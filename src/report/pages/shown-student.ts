/** What every view for the staff shows beside a student's score. This file imports nothing, because pages' scripts use it, too. */
export interface ShownStudent {
  /** Id and name: `103 (Cleo)`. */
  label: string;
  group?: string;
  /** The login, the email address and their like, by which the staff may search. */
  aliases: readonly string[];
  notes: readonly ScoreNote[];
}

/** Something besides the code that bears on a score. */
export interface ScoreNote {
  kind: 'excused' | 'waiver' | 'adjusted' | 'late';
  /** Short enough to stand beside the score: `late: 13 × 0.9`. */
  label: string;
  /** The reasons in full. */
  lines: readonly string[];
}
