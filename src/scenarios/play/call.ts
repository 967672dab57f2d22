/** The promise of a verb. It notices whether the scenario awaits it, and never rejects: a failure ends the run instead. */
export class Call<Result> extends Promise<Result> {
  /** Its stack has the scenario's line. */
  readonly site: Error = new Error();
  verb = '';
  /** The number of calls that had returned when this one was made. */
  returnsBefore = 0;
  isAwaited = false;
  /** True if the scenario has seen it hang, and so may end without it. */
  mayHang = false;
  /** Present while it is overdue because of the scenario's own faults. */
  obstacle: string | undefined;
  /** Names the fault that is in its way now. */
  findObstacle: (() => string | undefined) | undefined;

  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  // biome-ignore lint/suspicious/noThenProperty: `await` calls this method of a subclass.
  override then<Value = Result, Caught = never>(
    onValue?: ((value: Result) => Value | PromiseLike<Value>) | null,
    onError?: ((reason: unknown) => Caught | PromiseLike<Caught>) | null,
  ): Promise<Value | Caught> {
    this.isAwaited = true;
    return super.then(onValue, onError);
  }
}
