import { copsGt } from '../../compare/systems/cops.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { LIST, nameParties } from './slow-keys.ts';

export const twoWriters: Question = {
  id: 'two-writers',
  question: 'Clients in three regions put the same key at the same time. Do all regions end up with the same value?',
  system: copsGt,
  topology: threeRegions,
  async play(stage) {
    const clients = stage.deployment.sites.map((site) => stage.clientAt(site));
    nameParties(stage, Object.fromEntries(clients.map((client, i) => [`C${i + 1}`, client])));
    await Promise.all(clients.map((client, i) => stage.write(client, LIST, `value ${i}`)));
    await stage.sleep(1_000);
    const seen = await Promise.all(clients.map((client) => stage.read(client, LIST)));
    const values = new Set(seen.map(({ album }) => album)).size;
    return values === 1 ? 'yes: all have the same value' : 'no: the regions disagree forever';
  },
  answer: 'yes: all have the same value',
  ruleOff: 'D04',
  anomaly: 'no: the regions disagree forever',
};
