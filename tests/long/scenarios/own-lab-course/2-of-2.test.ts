import { shardOf } from '../../../shard.ts';
import { defineTests } from './suite.ts';

defineTests(shardOf(import.meta.filename));
