/** The program that compiles one lab's program of a submission in Go in a sandbox. */
import { answerRequest } from '../../../base/sandbox/sandboxed-script.ts';
import { requireOrdinaryFiles } from '../../../runner/submission/ordinary-files.ts';
import { compileGo } from './compile.ts';
import type { CompileRequest } from './compile-request.ts';

void answerRequest(async (request: CompileRequest) => {
  const { root, localModules = {} } = request.target;
  for (const folder of [root, ...Object.values(localModules)]) requireOrdinaryFiles(folder);
  return compileGo(request);
});
