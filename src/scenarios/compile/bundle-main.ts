// Bundles files of scenarios in a process of its own. Planning is synchronous, and the bundler's plugins are not.
import { json } from 'node:stream/consumers';
import { bundleScenarios } from './bundle-scenarios.ts';

void json(process.stdin).then(async (request) => {
  const { paths, dataFolders } = request as { paths: string[]; dataFolders?: string[] };
  process.stdout.write(JSON.stringify(await Promise.all(paths.map((path) => bundleScenarios(path, dataFolders)))));
});
