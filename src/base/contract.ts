/** The words that a clause comes from. */
interface Sources {
  /** A section of `templates/instructions`, and the words in it that state the clause. */
  instructions: readonly [section: `${string}.md#${string}`, words: string];
  /** The course's page of a lab. */
  page: string;
  /** A paper or a lecture, with its section. */
  paper: string;
  /** What the course's page or tester does or demands, where no report cites it. */
  course: string;
}

/** At least one of them. */
type Source = Partial<Sources> & { [Name in keyof Sources]: Pick<Sources, Name> }[keyof Sources];

/**
 * What it costs to break a rule, or to fail under a fault. An `error` costs points, and a `warning` costs them only with
 * `--strict`. No test looks for what is `allowed`.
 */
export type Weight = 'error' | 'warning' | 'allowed';

/** The text that a student was given: our instructions in TypeScript, and the course's pages of one year in Go. */
export type Assignment = 'instructions' | number;

/** A year's own weight replaces that of `pages`. An absent weight is `error`. */
export type Weights = Readonly<Partial<Record<Assignment | 'pages', Weight>>>;

/** A rule, a fault or an input. */
export interface Clause extends Partial<Sources> {
  /** It never changes, because reports and run folders have it. */
  id: string;
  /** For students. */
  sentence: string;
  weights?: Weights;
  /** They replace `weights` in a short run. */
  inShortRuns?: Weights;
  /** The rule of which this one is a special case. A waiver of that rule covers this one. */
  narrows?: Clause;
}

/** `performance`: the code works, but costs too much. `vacuous`: the test could not have failed. */
export type PropertyKind = 'safety' | 'liveness' | 'performance' | 'vacuous';

/** The subject of a check, as a report names it. */
export interface Property {
  /** That of its theorem, where it has one. */
  name: string;
  kind: PropertyKind;
  /** In words, with the source: `at most one leader is elected in a term (Raft §5.2)`. */
  statement: string;
  /** The usual causes of a violation, with semicolons between them. Absent where there are too many: the run must show which. */
  hint?: string;
  /** A lecturer's own advice. It takes the place of the usual causes, and is shown as it was written. */
  courseHint?: string;
}

/** Something that correct code guarantees. Only a {@link Contract} makes one. */
export interface Rule extends Clause, Property {
  readonly isOfContract: true;
  /** Present if breaking it has, by itself, harmed no client. It then fails only the tests that are about it. */
  isMinor?: true;
  /** The names of the parts that are about a minor rule. It is not minor there. */
  subjectOf?: readonly string[];
}

/** The course's own tests check the limits that its pages state, so our short runs add none in Go. */
const LIMITS_IN_SHORT_RUNS: Weights = { pages: 'warning' };

/** The faults that code has to survive, the inputs that it has to accept, and the rules that it has to keep. */
export class Contract {
  readonly name: string;
  readonly title: string;
  /** Their clauses hold here, too. */
  readonly bases: readonly Contract[];
  readonly faults: Clause[] = [];
  readonly inputs: Clause[] = [];
  readonly rules: Rule[] = [];

  constructor(name: string, title: string, bases: readonly Contract[] = []) {
    this.name = name;
    this.title = title;
    this.bases = bases;
  }

  /** This contract and all that it builds on, each after its bases. */
  get lineage(): Contract[] {
    return [...new Set([...this.bases.flatMap(({ lineage }) => lineage), this])];
  }

  /** Unless a fault is an error, a failure of any rule is only a warning if its seed passes without that fault. */
  fault(id: string, fault: Omit<Clause, 'id'> & Source): Clause {
    return this.#add(this.faults, { id, ...fault });
  }

  input(id: string, input: Omit<Clause, 'id'> & Source): Clause {
    return this.#add(this.inputs, { id, ...input });
  }

  /** A rule without a name is called by the words of its id. */
  rule(id: string, rule: Omit<Rule, 'id' | 'name' | 'statement' | 'isOfContract'> & Source & { name?: string }): Rule {
    const cited = [rule.page, rule.paper].filter(Boolean).join('; ');
    return this.#add(this.rules, {
      ...(rule.kind === 'performance' && { inShortRuns: { ...LIMITS_IN_SHORT_RUNS, ...rule.weights } }),
      id,
      ...rule,
      name: rule.name ?? id.replaceAll('-', ' '),
      statement: cited === '' ? rule.sentence : `${rule.sentence} (${cited})`,
      isOfContract: true,
    });
  }

  #add<Each extends Clause>(list: Each[], clause: Each): Each {
    const added = { ...clause, id: `${this.name}.${clause.id}` };
    list.push(added);
    return added;
  }
}

export type Weighed = Pick<Clause, 'weights' | 'inShortRuns'>;

/** The weight of a clause for a student with this assignment. */
export function weightOf(clause: Weighed, assignment: Assignment, { isShortRun = false } = {}): Weight {
  const weights = (isShortRun ? clause.inShortRuns : undefined) ?? clause.weights;
  return weights?.[assignment] ?? (assignment === 'instructions' ? undefined : weights?.pages) ?? 'error';
}

export function isMinorIn({ isMinor, subjectOf }: Rule, part: string): boolean {
  return isMinor === true && !subjectOf?.includes(part);
}

/** Tells whether a list of ids, such as the staff's waivers, covers a clause. */
export function isAmong({ id, narrows }: Pick<Clause, 'id' | 'narrows'>, ids: readonly string[] = []): boolean {
  return ids.includes(id) || (narrows !== undefined && isAmong(narrows, ids));
}
