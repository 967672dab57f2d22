import { pbft } from '../../compare/systems/pbft.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { tellTwoStories } from './cast.ts';

export const threeReplicas: Question = {
  id: 'three-replicas',
  question:
    'Raft needs three replicas for one failure. What if PBFT had three, waited for two, and its primary sent each backup a different request?',
  whatIf: true,
  system: pbft,
  topology: rack,
  play: tellTwoStories,
  answer: 'only one story is executed',
  ruleOff: {
    rule: 'tolerating f Byzantine replicas takes 3f + 1, so that any two quorums share an honest one (PBFT, section 3)',
    bug: 'There are three replicas, so two quorums may share only the liar.',
    playedOn: { ...pbft, deploy: (deployment, clients) => pbft.deploy(deployment, clients, 3) },
  },
  anomaly: 'honest replicas execute different things as number 1',
};
