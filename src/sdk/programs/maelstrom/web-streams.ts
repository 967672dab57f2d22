interface Controller {
  enqueue(chunk: unknown): void;
}

interface Transformer<In> {
  start?(controller: Controller): unknown;
  transform(chunk: In, controller: Controller): unknown;
}

/** Standard input as a stream of the web, or what pipes have made of it. Standard input never ends. */
export class Readable<Chunk> {
  readonly #chunks: AsyncIterator<Chunk>;

  constructor(chunks: AsyncIterator<Chunk>) {
    this.#chunks = chunks;
  }

  /** A loop that is left does not close the stream. */
  [Symbol.asyncIterator](): AsyncIterator<Chunk> {
    return { next: () => this.#chunks.next() };
  }

  getReader(): object {
    return { read: () => this.#chunks.next(), releaseLock() {} };
  }

  pipeThrough(stream: TransformStream<Chunk>): Readable<unknown> {
    return new Readable(TransformStream.outputOf(stream, this));
  }

  async pipeTo(stream: WritableStream<Chunk>): Promise<void> {
    for await (const chunk of this) await WritableStream.write(stream, chunk);
  }
}

/** Scripts extend this class, so it has no names that could meet theirs. */
class TransformStream<In> {
  readonly #transformer: Transformer<In>;

  constructor(transformer: Transformer<In>) {
    this.#transformer = transformer;
  }

  static async *outputOf<In>(stream: TransformStream<In>, input: Readable<In>): AsyncGenerator<unknown> {
    const made: unknown[] = [];
    const controller: Controller = { enqueue: (chunk) => void made.push(chunk) };
    await stream.#transformer.start?.(controller);
    for await (const chunk of input) {
      await stream.#transformer.transform(chunk, controller);
      yield* made.splice(0);
    }
  }
}

class WritableStream<In> {
  readonly #sink: { write(chunk: In): unknown };

  constructor(sink: { write(chunk: In): unknown }) {
    this.#sink = sink;
  }

  static write<In>(stream: WritableStream<In>, chunk: In): unknown {
    return stream.#sink.write(chunk);
  }
}

/** A class of streams that change each chunk by itself. That is enough, because every chunk is one whole line. */
function mapping<In>(change: (chunk: In) => unknown): new () => TransformStream<In> {
  return class extends TransformStream<In> {
    constructor() {
      super({ transform: (chunk, controller) => controller.enqueue(change(chunk)) });
    }
  };
}

export const STREAM_GLOBALS = {
  TransformStream,
  WritableStream,
  TextDecoderStream: mapping((bytes: Uint8Array) => new TextDecoder().decode(bytes)),
};

/** The parts of Deno's standard library that read lines, by the names of their packages. */
export const DENO_MODULES = {
  '@std/streams': { TextLineStream: mapping((text: string) => text.trimEnd()) },
  '@std/json': { JsonParseStream: mapping((text: string) => JSON.parse(text)) },
};
