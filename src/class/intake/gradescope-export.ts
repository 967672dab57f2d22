import { basename, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import { decodeText } from '../../base/decode-text.ts';
import { LabsError } from '../../base/errors.ts';
import { readInput } from '../../base/read-input.ts';
import { asSubmission, type FoundSubmission, type Place } from './found-submission.ts';
import { GRADESCOPE_LIST } from './platform-name.ts';

/** Ruby may write nil as a tilde, or as a word. */
const text = z
  .string()
  .default('')
  .transform((value) => value.replace(/^(~|null)$/, ''));

/** Folder → its students and its time. The keys are symbols of Ruby. */
const listSchema = z.record(
  z.string(),
  z.object({
    ':submitters': z.array(z.object({ ':name': text, ':sid': text, ':email': text })),
    ':created_at': text,
    ':history': z.array(z.object({ ':created_at': text })).catch([]),
  }),
);

type Listed = z.infer<typeof listSchema>[string];

/** The submissions in Gradescope's export: one for each member of a group. @throws LabsError for a broken list. */
export async function gradescopeSubmissions(folder: string, places: readonly Place[]): Promise<FoundSubmission[]> {
  const list = await readList(join(folder, GRADESCOPE_LIST));
  const orderOf = (name: string) => Number(/\d+$/.exec(name)?.[0] ?? 0);
  const exportOrder = Math.max(0, ...[...list.keys()].map(orderOf));
  return places.flatMap((place) => {
    const found = asSubmission([place]);
    const facts = list.get(basename(place.path));
    if (facts === undefined) return [found];
    const { ':submitters': people, ':created_at': time, ':history': history } = facts;
    const gradescope = { exportOrder, otherTimes: history.map((other) => other[':created_at']) };
    const upload = { platform: 'Gradescope', order: orderOf(place.name), gradescope, ...(time && { time }) } as const;
    return people.map(({ ':name': name, ':sid': number, ':email': email }): FoundSubmission => {
      const keys = { name, student_number: number, email, group: people.length > 1 ? place.name : '' };
      const student = Object.fromEntries(Object.entries(keys).filter(([, key]) => key !== ''));
      return { ...found, ...upload, id: number || email || name, student };
    });
  });
}

/** The list may have several documents: Ruby ends one after a text that ends with an empty line. */
async function readList(path: string): Promise<Map<string, Listed>> {
  const { parseAllDocuments } = await import('yaml');
  try {
    const bytes = readInput('file of metadata', path);
    // Every value stays text, so that ids keep their zeros.
    const documents = parseAllDocuments(decodeText(bytes), { schema: 'failsafe', logLevel: 'error' });
    const list = new Map<string, Listed>();
    for (const document of documents) {
      if (document.errors.length > 0) throw document.errors[0];
      for (const [name, facts] of Object.entries(listSchema.parse(document.toJS() || {}))) {
        if (!isDeepStrictEqual(list.get(name) ?? facts, facts)) throw new Error(`it describes ${name} in two ways`);
        list.set(name, facts);
      }
    }
    if (list.size === 0) throw new Error('it lists no submission');
    return list;
  } catch (cause) {
    const reason = cause instanceof z.ZodError ? z.prettifyError(cause) : (cause as Error).message;
    throw new LabsError('bad-download', `cannot read ${GRADESCOPE_LIST}: ${reason}`, {
      hint: 'export the submissions from Gradescope again, or correct the file',
      cause,
    });
  }
}
