import type { SharedFolder } from '../../harness/storage/file-operation.ts';
import { JobFiles } from '../../harness/storage/job-files.ts';
import { SharedFiles } from '../../harness/storage/shared-files.ts';
import type { World } from '../../harness/world.ts';
import { testerTraits } from '../../testkit/lab-test/tester-traits.ts';
import { inputTexts, longText, type TextFile } from './texts.ts';

/** The eight texts, by the form in which a job has them. */
const usual = new Map<string, readonly TextFile[]>();

/**
 * The machine of a job, and its inputs under the names that the coordinator gets. Programs in Go find both as the
 * year's tester leaves them. Those in TypeScript have one folder, and no paths.
 */
export function layOut(
  world: World,
  { texts, hasLongInput }: { texts?: readonly TextFile[]; hasLongInput?: boolean },
): { folder: SharedFolder; texts: readonly TextFile[] } {
  if (world.sockets === undefined) return { folder: new SharedFiles(world), texts: texts ?? inputTexts() };
  world.sockets.isShared = true;
  const { job } = testerTraits(world.variation.year);
  const longest = Math.max(...job.inputBytes);
  const place = ({ name, content }: TextFile, index: number) => ({
    name: `${job.inputPrefix}pg-${name.replaceAll('-', '_')}`,
    content: hasLongInput && job.inputBytes[index] === longest ? longText(name, longest) : content,
  });
  const form = `${job.inputPrefix} ${hasLongInput}`;
  const placed = texts?.map(place) ?? usual.get(form) ?? inputTexts().map(place);
  if (texts === undefined) usual.set(form, placed);
  return { folder: new JobFiles(world, job), texts: placed };
}
