/** The program that builds one lab's module of a submission in a jail. */
import { answerRequest } from '../../jail/jailed-script.ts';
import { buildSubmission } from './build.ts';

void answerRequest(buildSubmission);
