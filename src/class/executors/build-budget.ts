import { LabsError } from '../../base/errors.ts';

/** Codes of the errors of a build that used up the time or memory of its compiler, or crashed it. */
const RUNAWAYS = new Set(['build-limit', 'build-stopped']);
/** One such lab leaves the other labs of its submission intact. A second one suggests code that they all share. */
const RUNAWAYS_MAX = 2;
/** A worker of a queue outlives a class run, so it has to forget. */
const REMEMBERED_MS = 600_000;

/**
 * Keeps a submission from running into the compiler's limits once for each of its labs. The order of the builds decides
 * which labs are left out, so these get no verdict instead of a failure.
 */
export class BuildBudget {
  #runaways: { folder: string; atMs: number }[] = [];

  /** Builds a lab of the submission in a folder. @throws LabsError when it does not build, or the budget is spent. */
  async spend<T>(folder: string, build: () => Promise<T>): Promise<T> {
    this.#runaways = this.#runaways.filter(({ atMs }) => performance.now() - atMs < REMEMBERED_MS);
    if (this.#runaways.filter((each) => each.folder === folder).length >= RUNAWAYS_MAX) {
      throw new LabsError(
        'build-budget',
        `this lab was skipped: ${RUNAWAYS_MAX} builds of the submission already ran out of time or memory, or crashed`,
        { hint: 'run `labs grade` again to build and test the skipped labs' },
      );
    }
    try {
      return await build();
    } catch (error) {
      if (error instanceof LabsError && RUNAWAYS.has(error.code))
        this.#runaways.push({ folder, atMs: performance.now() });
      throw error;
    }
  }
}
