// Writes the JSON Schemas of the config and of the report from those that the program itself uses.
import { writeFileSync } from 'node:fs';
import { reportJsonSchema } from '../src/report/schema.ts';
import { configJsonSchema } from '../src/runner/config/schema.ts';

const write = (path, schema) => writeFileSync(path, `${JSON.stringify(schema, null, 2)}\n`);
write('grading.schema.json', configJsonSchema());
write('report.schema.json', reportJsonSchema());
