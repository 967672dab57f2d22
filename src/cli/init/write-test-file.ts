import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Course } from '../../labs/courses/course.ts';

const START = `// The labs' tests and your scenarios, for Vitest. Run \`npm install\` once, and then \`npx vitest\`.
import { openLabs } from 'labs-6824/vitest';
import { describe, test, vi } from 'vitest';

// labs has its own limits for code that hangs.
vi.setConfig({ testTimeout: 0 });

const { testsOf, run } = await openLabs(import.meta.url);
`;

/** Writes the file with which Vitest runs the labs. Each part has a line, because editors find suites without running the file. */
export function writeTestFile(workspace: string, { parts }: Course): void {
  const suites = parts.map(
    ({ id, title }) => `describe('${id} ${title}', () => test.for(testsOf('${id}'))('%s', run));\n`,
  );
  writeFileSync(join(workspace, 'labs.test.ts'), `${START}\n${suites.join('')}`);
}
