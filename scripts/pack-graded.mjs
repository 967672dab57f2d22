// Packs the archive for graded courses, which lacks the lectures' compiled solutions: npm run pack:graded -- [FOLDER]
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { labsVersion } from '../dist/base/labs-version.js';
import { packTool } from '../dist/cli/pack-tool.js';

const [folder = '.'] = process.argv.slice(2);
const path = join(folder, `labs-6824-${labsVersion()}-graded.tgz`);
mkdirSync(folder, { recursive: true });
writeFileSync(path, packTool({ isForGradedCourse: true }));
console.log(path);
