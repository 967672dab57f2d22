/** The time for which a node's `State` has waited for a lock. */
export interface BusySpell<State> {
  /** Present once it is over. A node that has stopped has no state. */
  end?: { state: State | undefined };
}

/** A step after which some node has shown its state. */
export interface Moment<Node, State> {
  /** The latest states. That of a busy node may be out of date. */
  states: ReadonlyMap<Node, State | undefined>;
  busy: ReadonlyMap<Node, BusySpell<State>>;
  /** True if all running nodes of some kind are busy. An invariant may well need one of them, such as the coordinator. */
  hidesKind: boolean;
}

/**
 * Checks one invariant at each moment, in order, although some nodes may be busy.
 *
 * A busy node's old state proves nothing: it may have passed a token on under its lock, and then two nodes seem to have it. So
 * the invariant must fail with the next states of the busy nodes, too. Even that is not enough, because a coordinator may
 * begin and end a transaction under one lock. It must also fail without the busy nodes, or go on failing until each of them has
 * shown its state.
 */
export class InvariantTrail<Node, State, At extends Moment<Node, State>, Violation> {
  readonly #check: (states: At['states'], moment: At) => Violation | undefined;
  readonly #waiting: At[] = [];
  /** The violation at the first waiting moment, with the old states of its busy nodes. */
  #suspicion: Violation | undefined;
  /** Present while the invariant keeps failing: its first violation, and the nodes that have been busy ever since. */
  #streak: { first: Violation; unseen: Node[] } | undefined;

  constructor(check: (states: At['states'], moment: At) => Violation | undefined) {
    this.#check = check;
  }

  add(moment: At): void {
    this.#waiting.push(moment);
  }

  /**
   * Judges as many moments as it can, and returns the first violation that is certain.
   *
   * @param isLast true if the busy nodes will never show another state.
   */
  advance(isLast: boolean = false): Violation | undefined {
    for (let [moment] = this.#waiting; moment !== undefined; [moment] = this.#waiting) {
      const violation = this.#suspicion ?? this.#check(moment.states, moment);
      const mustWait = violation !== undefined && !isLast && moment.busy.values().some(({ end }) => !end);
      this.#suspicion = mustWait ? violation : undefined;
      if (mustWait) return undefined;
      this.#waiting.shift();
      if (violation === undefined) this.#streak = undefined;
      else if (this.#isCertain(violation, moment)) return this.#streak?.first;
    }
    return undefined;
  }

  #isCertain(violation: Violation, moment: At): boolean {
    const { states, busy } = moment;
    const failsWith = (stateOf: (node: Node, spell: BusySpell<State>) => State | undefined): boolean => {
      const others = [...busy].map(([node, spell]) => [node, stateOf(node, spell)] as const);
      return this.#check(new Map([...states, ...others]), moment) !== undefined;
    };
    const lasts = busy.size === 0 || failsWith((node, { end }) => (end ? end.state : states.get(node)));
    const { first = violation, unseen = [...busy.keys()] } = this.#streak ?? {};
    this.#streak = lasts ? { first, unseen: unseen.filter((node) => busy.has(node)) } : undefined;
    return lasts && (this.#streak?.unseen.length === 0 || (!moment.hidesKind && failsWith(() => undefined)));
  }
}
