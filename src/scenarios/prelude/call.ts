/** The promise of a verb. It notices whether the scenario awaits it, and never rejects: a failure ends the run instead. */
export class Call<Result = unknown> extends Promise<Result> {
  verb = '';
  line: number | undefined;
  /** The number of calls that had returned when this one was made. */
  returnsBefore = 0;
  isAwaited = false;
  settle: (result: Result) => void = () => {};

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
