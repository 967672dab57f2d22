// The program in which scenarios run apart from the simulator. With `list`, it lists those of each script in a JSON array.
import { readFileSync } from 'node:fs';
import type { ScenarioScript } from '../../testkit/lab-test/user-scenario.ts';
import { type Listing, listScenarios } from '../compile/list-scenarios.ts';
import { serveRealms } from './serve-realms.ts';

const STDIN = 0;

async function listAll(): Promise<void> {
  const listings: Listing[] = [];
  for (const script of JSON.parse(readFileSync(STDIN, 'utf8')) as ScenarioScript[])
    listings.push(await listScenarios(script));
  process.stdout.write(JSON.stringify(listings));
}

if (process.argv[2] === 'list') void listAll();
else serveRealms();
