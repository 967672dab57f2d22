import { createHmac } from 'node:crypto';
import { LabsError } from '../../base/errors.ts';
import { readInput } from '../../base/read-input.ts';
import { OPEN_SEED_MAX } from '../../harness/simulation/hidden-seed.ts';

export const SECRET_VARIABLE = 'LABS_COURSE_SECRET';

const SECRET_CHARS_MIN = 16;
const SEED_BYTES = 6;

/**
 * A secret that only the course's staff knows. Held-out seeds and pseudonyms are derived from it. The secret is never
 * written to any file.
 */
export class CourseSecret {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  /** A hash by which two secrets can be compared without revealing them. */
  get fingerprint(): string {
    return this.#hmac('fingerprint').toString('hex').slice(0, 16);
  }

  /**
   * Seeds for a test, all different and none of them public. The same secret always gives the same seeds.
   *
   * @param known the seeds that students may know.
   */
  heldOutSeeds(testId: string, count: number, known: readonly number[]): number[] {
    const seeds = new Set<number>();
    for (let index = 0; seeds.size < count; index++) {
      const seed = this.#hmac('seed', testId, String(index)).readUIntBE(0, SEED_BYTES);
      if (seed > OPEN_SEED_MAX && !known.includes(seed)) seeds.add(seed);
    }
    return [...seeds];
  }

  /** A name for a student that reveals nothing about them. */
  pseudonym(id: string): string {
    return `s-${this.#hmac('pseudonym', id).toString('hex').slice(0, 12)}`;
  }

  #hmac(...words: string[]): Buffer {
    return createHmac('sha256', this.#text).update(JSON.stringify(words)).digest();
  }
}

/**
 * Reads the course's secret from a file, or else from the environment. Undefined when neither has one.
 *
 * @throws LabsError for a file that cannot be read, and for a secret that can be guessed.
 */
export function findSecret(
  file: string | undefined,
  variable: string | undefined = process.env[SECRET_VARIABLE],
): CourseSecret | undefined {
  const text = file === undefined ? variable : readSecret(file);
  if (text === undefined || text === '') return undefined;
  const secret = text.trim();
  if (secret.length < SECRET_CHARS_MIN) {
    throw new LabsError(
      'weak-secret',
      `the course's secret is too easy to guess: it has only ${secret.length} characters`,
      {
        hint: `use at least ${SECRET_CHARS_MIN} characters; \`openssl rand -hex 32\` makes such a secret`,
      },
    );
  }
  return new CourseSecret(secret);
}

/** @throws LabsError that says why the secret is needed, and how to give it. */
export function requireSecret(secret: CourseSecret | undefined, purpose: string): CourseSecret {
  if (secret !== undefined) return secret;
  throw new LabsError('no-secret', `${purpose}, but there is no course secret`, {
    hint: `give it with --secret-file FILE, or in the variable ${SECRET_VARIABLE}; \`openssl rand -hex 32\` makes one`,
  });
}

function readSecret(file: string): string {
  try {
    return readInput('secret', file).toString();
  } catch (cause) {
    throw new LabsError('no-secret', `cannot read the secret in ${file}: ${(cause as Error).message}`, {
      hint: '--secret-file expects a file that holds only the secret',
      cause,
    });
  }
}
