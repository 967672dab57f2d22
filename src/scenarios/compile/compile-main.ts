// Applies one step of compiling to each item of a JSON array. Planning is synchronous, and the bundler's plugins are not.
import { json } from 'node:stream/consumers';
import { type BundledFile, bundleScenarios, listScenarios } from './compile-scenarios.ts';

const items = await json(process.stdin);
const results =
  process.argv[2] === 'bundle'
    ? await Promise.all((items as string[]).map(bundleScenarios))
    : (items as BundledFile[]).map(listScenarios);
process.stdout.write(JSON.stringify(results));
