import type * as z from 'zod';
import { LabsError } from '../../base/errors.ts';

/** One of the pages of `labs ui`, as its server sees it. */
export interface Site {
  /** Name of the page's script and style in `pages/browser`. */
  readonly name: 'student-page' | 'lecture-page' | 'grading-page';
  readonly title: string;
  /** The folder or the lecture that the page is about. The same subject gets the same address again. */
  readonly subject: string;
  /** The things that the page may ask for, by name. */
  readonly actions: Readonly<Record<string, Action>>;
  /** Begins the work. @param onChange to be called whenever {@link state} may have changed. */
  start(onChange: () => void): void;
  /** Everything that the page shows. Only the fields that have changed are sent again. */
  state(): object;
  /** The HTML of a page that is shown in a frame; undefined when there is none at this path. */
  page(path: string, signal: AbortSignal): string | undefined | Promise<string | undefined>;
  close(): void | Promise<void>;
}

/** @param signal aborted when the page no longer waits for the answer. */
export type Action = (request: unknown, signal: AbortSignal) => unknown;

/** An action that refuses requests of another form with a LabsError. */
export function action<Request>(
  form: z.ZodType<Request>,
  act: (request: Request, signal: AbortSignal) => unknown,
): Action {
  return (request, signal) => {
    const result = form.safeParse(request);
    if (result.success) return act(result.data, signal);
    const [issue] = result.error.issues;
    throw new LabsError(
      'bad-request',
      `invalid HTTP request: ${issue?.path.join('.') || 'its body'}: ${issue?.message}`,
    );
  };
}

/** The error for a request whose run has nothing that the page could show. */
export function nothingToShow(reason: string): LabsError {
  return new LabsError('nothing-to-show', reason);
}
