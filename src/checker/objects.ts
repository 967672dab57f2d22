import {
  type CounterInput,
  casRegisterModel,
  counterModel,
  kvModel,
  lockModel,
  type Model,
  queueModel,
  registerModel,
  setModel,
} from 'porcupine-ts';
import * as z from 'zod';
import { batchJobModel } from './batch-job-model.ts';
import { fileSystemModel } from './file-system-model.ts';

/** A shared object whose histories are checked for linearizability, and what its operations look like in a file. */
export interface SharedObject {
  readonly id: string;
  readonly title: string;
  /** The model gets only inputs and outputs that the schemas let pass. */
  readonly model: Model<unknown, unknown, unknown>;
  readonly input: z.ZodType;
  readonly output: z.ZodType;
  /** One input of each kind with its output, for people. */
  readonly example: string;
}

const value = z.union([z.string(), z.number(), z.boolean(), z.null()]);
const key = z.string();
const item = z.union([z.string(), z.number()]);

function define(
  shape: Omit<SharedObject, 'model' | 'input'> & { model: unknown; operations: readonly [z.ZodType, ...z.ZodType[]] },
): SharedObject {
  const { operations, model, ...rest } = shape;
  return { ...rest, input: z.union(operations), model: model as SharedObject['model'] };
}

/** Every object: one entry each. */
export const OBJECTS: readonly SharedObject[] = [
  define({
    id: 'kv',
    title: 'a store of strings with get, put and append',
    model: kvModel,
    operations: [
      z.strictObject({ op: z.literal('get'), key }),
      z.strictObject({ op: z.enum(['put', 'append']), key, value: z.string() }),
    ],
    output: z
      .string()
      .nullish()
      .transform((text) => text ?? undefined),
    example: '{"op":"get","key":K} → TEXT, {"op":"put"|"append","key":K,"value":TEXT}',
  }),
  define({
    id: 'register',
    title: 'a register with read and write, initially null',
    model: registerModel<string | number | boolean | null>(null),
    operations: [z.strictObject({ op: z.literal('read') }), z.strictObject({ op: z.literal('write'), value })],
    output: value.optional(),
    example: '{"op":"read"} → VALUE, {"op":"write","value":VALUE}',
  }),
  define({
    id: 'cas-register',
    title: 'registers with compare-and-swap, initially null, identified by "key"',
    model: {
      ...casRegisterModel<string | number | boolean | null>(null),
      partitionKey: (input: { key?: string }) => input.key ?? '',
    },
    operations: [
      z.strictObject({ op: z.literal('read'), key: key.optional() }),
      z.strictObject({ op: z.literal('write'), key: key.optional(), value }),
      z.strictObject({ op: z.literal('cas'), key: key.optional(), from: value, to: value }),
    ],
    output: z.union([z.strictObject({ value }), z.strictObject({ swapped: z.boolean() })]).optional(),
    example:
      '{"op":"read"} → {"value":VALUE}, {"op":"write","value":VALUE}, {"op":"cas","from":A,"to":B} → {"swapped":true}',
  }),
  define({
    id: 'counter',
    title: 'a counter, initially 0',
    // If a system answers a read with anything but a number, its history is illegal, and not malformed.
    model: { ...counterModel, problemWith: (input: CounterInput) => counterModel.problemWith?.(input, undefined) },
    operations: [
      z.strictObject({ op: z.literal('get') }),
      z.strictObject({ op: z.literal('add'), amount: z.number() }),
    ],
    output: z.number().optional(),
    example: '{"op":"get"} → NUMBER, {"op":"add","amount":NUMBER}',
  }),
  define({
    id: 'set',
    title: 'a set, initially empty',
    model: setModel,
    operations: [z.strictObject({ op: z.enum(['add', 'remove', 'contains']), element: item })],
    output: z.boolean().optional(),
    example: '{"op":"add"|"remove"|"contains","element":E} → true or false',
  }),
  define({
    id: 'queue',
    title: 'a first-in, first-out queue',
    model: queueModel,
    operations: [z.strictObject({ op: z.literal('enqueue'), item }), z.strictObject({ op: z.literal('dequeue') })],
    output: z.union([z.string(), z.number(), z.null()]).optional(),
    example: '{"op":"enqueue","item":I}, {"op":"dequeue"} → I, or null when empty',
  }),
  define({
    id: 'lock',
    title: 'locks with one holder at a time',
    model: lockModel,
    operations: [z.strictObject({ op: z.enum(['acquire', 'release']), holder: item, lock: key.optional() })],
    output: z.boolean().optional(),
    example: '{"op":"acquire"|"release","holder":H} → true or false',
  }),
  define({
    id: 'file-system',
    title: 'a file system’s directory tree, each top-level directory checked separately',
    model: fileSystemModel,
    operations: [
      z.strictObject({ op: z.enum(['create', 'mkdir', 'remove', 'list']), path: z.string() }),
      z.strictObject({ op: z.literal('rename'), path: z.string(), to: z.string() }),
    ],
    output: z.union([z.boolean(), z.array(z.string()), z.null()]).optional(),
    example:
      '{"op":"create"|"mkdir"|"remove"|"rename","path":P,"to":P} → true or false, {"op":"list","path":P} → [NAME, …]',
  }),
  define({
    id: 'batch-job',
    title: 'batch jobs whose output equals that of a sequential execution',
    model: batchJobModel,
    operations: [
      z.strictObject({ program: z.literal('wordCount'), input: z.strictObject({ lines: z.array(z.string()) }) }),
      z.strictObject({
        program: z.literal('smallestBefore'),
        input: z.strictObject({ links: z.array(z.tuple([z.number(), z.number()])), steps: z.number() }),
      }),
    ],
    output: z.unknown(),
    example: '{"program":"wordCount","input":{"lines":[TEXT, …]}} → {WORD: NUMBER, …}',
  }),
];
