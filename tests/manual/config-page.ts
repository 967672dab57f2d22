import { configJsonSchema } from '../../src/runner/config/schema.ts';
import { page, table } from './markdown.ts';

/** The parts of JSON Schema that the config's schema uses. */
interface Schema {
  type?: string;
  description?: string;
  default?: unknown;
  const?: unknown;
  enum?: unknown[];
  minimum?: number;
  maximum?: number;
  items?: Schema;
  anyOf?: Schema[];
  oneOf?: Schema[];
  required?: string[];
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | false;
}

/** These objects have only keys that the page describes in another place. */
const REPEATS = ['grade.limits', 'assignments.ID.latePolicy'];

/** The reference of `grading.config.json`, with a row for every key. */
export function configPage(): string {
  return page(
    '# Configuration',
    [
      '`labs` looks for `grading.config.json` in the current folder and its parents; `--config` names another file. Testing a',
      'Go handout needs no config. The file may contain comments and trailing commas, and',
      '[grading.schema.json](../../grading.schema.json) describes it to editors. For examples, see',
      '[Grading a lab](../teaching/grading.md) and [Grading a term](../teaching/term.md).',
      'In the table, `ID` stands for a part, such as `raft/log`, or for an assignment, such as `lab3`.',
      '`grade.limits` has the keys of `limits`. An assignment’s `latePolicy` can set `graceMinutes`, `penaltyPerDay` and `maxDays`.',
    ].join('\n'),
    table(['key', 'type', 'default', 'meaning'], rowsOf(configJsonSchema(), '')),
  );
}

function rowsOf({ properties = {}, required = [], additionalProperties }: Schema, prefix: string): string[][] {
  const named = Object.entries(properties).flatMap(([key, value]) => {
    const usual = value.default === undefined || value.type === 'object' ? '' : code(value.default);
    const choices = (value.oneOf ?? []).map(({ properties: own = {}, description }) => {
      const fields = Object.entries(own).map(([name, field]) => `"${name}": ${JSON.stringify(field.const) ?? 'N'}`);
      return `\`{ ${fields.join(', ')} }\`: ${description}`;
    });
    const meaning = [value.description ?? '', ...choices].join(' ');
    const row = [`\`${prefix}${key}\``, typeOf(value), required.includes(key) ? 'required' : usual, meaning];
    if (key === '$schema') return [];
    return REPEATS.includes(`${prefix}${key}`) ? [row] : [row, ...rowsOf(value, `${prefix}${key}.`)];
  });
  return additionalProperties ? [...named, ...rowsOf(additionalProperties, `${prefix}ID.`)] : named;
}

function typeOf(schema: Schema): string {
  if (schema.anyOf !== undefined) return schema.anyOf.map(typeOf).join(', or ');
  const values = schema.const === undefined ? schema.enum : [schema.const];
  if (values !== undefined) return values.map(code).join(', ');
  if (schema.items !== undefined) return `array of ${schema.items.type}s`;
  return schema.maximum === undefined
    ? (schema.type ?? 'object')
    : `${schema.type}, ${schema.minimum} to ${schema.maximum}`;
}

function code(value: unknown): string {
  return `\`${JSON.stringify(value)}\``;
}
