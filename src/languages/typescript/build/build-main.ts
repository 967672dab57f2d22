/** The program that builds one lab's module of a submission in a sandbox. */
import { answerRequest } from '../../../base/sandbox/sandboxed-script.ts';
import { buildSubmission } from './build.ts';

void answerRequest(buildSubmission);
