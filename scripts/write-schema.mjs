// Writes the JSON Schemas of the config and of the report from those that the program itself uses.
import { writeFileSync } from 'node:fs';
import { reportJsonSchema } from '../dist/report/schema.js';
import { configJsonSchema } from '../dist/runner/config/schema.js';

const write = (path, schema) => writeFileSync(path, `${JSON.stringify(schema, null, 2)}\n`);
write('grading.schema.json', configJsonSchema());
write('report.schema.json', reportJsonSchema());
