import { EXIT } from '../base/errors.ts';

/** A caller in `src/api` keeps our input open for as long as somebody waits for the results. */
export function endWithInput(): void {
  if (!process.env.LABS_ENDS_WITH_INPUT) return;
  delete process.env.LABS_ENDS_WITH_INPUT;
  process.stdin.once('close', async () => {
    const { killEach, treeOf } = await import('../base/sandbox/process-tree.ts');
    killEach(treeOf(process.pid).slice(1));
    process.exit(EXIT.inconclusive);
  });
  process.stdin.resume().unref?.();
}
