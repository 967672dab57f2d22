/** The program that compiles one lab's program of a submission in Go in a jail. */
import { answerRequest } from '../../jail/jailed-script.ts';
import { requireOrdinaryFiles } from '../ordinary-files.ts';
import { type CompileRequest, compileGo } from './compile.ts';

void answerRequest(async (request: CompileRequest) => {
  requireOrdinaryFiles(request.handOut.root);
  return compileGo(request);
});
