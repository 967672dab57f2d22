// Compiles the files in its arguments, and prints the results as JSON. Planning is synchronous, and the bundler's plugins are not.
import { compileScenarios } from './compile-scenarios.ts';

process.stdout.write(JSON.stringify(await Promise.all(process.argv.slice(2).map(compileScenarios))));
