/** A worker that compiles trusted Go code. It outlives a build, so the code that instruments and rewrites a module is warm. */
import { answerOf } from '../../../base/sandbox/sandboxed-script.ts';
import { compileGo } from './compile.ts';
import type { CompileMessage } from './compile-in-worker.ts';

process.on('message', async ({ request, folder }: CompileMessage) => {
  const compile = async () => {
    // Messages name files as seen from there.
    process.chdir(folder);
    return compileGo(request);
  };
  const answer = await answerOf(compile());
  process.chdir('/');
  process.send?.(answer);
});
process.on('disconnect', () => process.exit(0));
