import { LabsError } from '../../../../base/errors.ts';
import { preparationTool } from '../preparation-tool.ts';
import { runTool } from '../run-tool.ts';
import { findToolchain } from '../toolchain.ts';

/** A function that `go test` runs. */
export interface SelectedTest {
  name: string;
  /** The value of `-run` for this function alone, and for those of its subtests that were asked for. */
  run: string;
}

/** The flags of `go test` that choose tests and their order. */
export interface Selection {
  run?: string | undefined;
  skip?: string | undefined;
  list?: string | undefined;
  /** A number. */
  shuffle?: string | undefined;
}

/**
 * The tests of a package, in the order of `go test`. Go's own parser and regular expressions find them
 * (`src/languages/go/guest/prepare/tests`), and none of the package's code runs.
 *
 * @throws LabsError for a pattern that is no regular expression.
 */
export async function selectTests(
  files: readonly string[],
  { run, skip, list, shuffle }: Selection,
  isNative: boolean,
): Promise<SelectedTest[]> {
  const toolchain = findToolchain();
  const request = { Files: files, Run: run, Skip: skip, List: list, Shuffle: shuffle };
  const answer = runTool(
    await preparationTool(toolchain, true, { program: 'tests', isNative }),
    toolchain,
    '.',
    request,
  );
  const invalid = answer('invalid').at(-1);
  if (invalid !== undefined)
    throw new LabsError('bad-option', String(invalid), {
      hint: 'escape special characters with \\, or put the pattern in quotes',
    });
  return answer('tests').map(([name, pattern]) => ({ name: String(name), run: String(pattern) }));
}
