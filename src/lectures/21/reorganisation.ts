import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { blocks, Person, peopleWith } from './people.ts';

export const reorganisation: Question = {
  id: 'reorganisation',
  question:
    'Y calls an Ethereum contract, but the block with that call is in a fork that loses. Y’s wallet wants six confirmations. Does it report a success that does not last?',
  system: peopleWith({ peers: 3, confirmations: 6 }),
  topology: threeRegions,
  async play(stage) {
    const [y, z] = [new Person(stage, 'Y'), new Person(stage, 'Z')];
    const board = await z.deploys('Billboard');
    stage.cutOff(stage.node('peer 0'), stage.node('Y'));
    let told = 'no: the wallet never reports a success';
    void y.calls(board, 'write', ['Eat at Y’s'], { value: 5, gasLimit: 300_000 }).then(({ error }) => {
      if (error === null) told = 'yes: Y is told so, and then the text is gone';
    });
    await blocks(stage, 3);
    void z.calls(board, 'write', ['Eat at Z’s'], { value: 10, gasLimit: 300_000 });
    await blocks(stage, 2);
    stage.heal();
    await blocks(stage, 8);
    return (await z.reads(board, 'message')) === 'Eat at Z’s' ? told : 'no: the text of Y stays';
  },
  answer: 'no: the wallet never reports a success',
  ruleOff: {
    rule: 'a block may be abandoned with all that its contracts did, so one waits for some more blocks (lecture 19)',
    bug: 'Y’s wallet believes the first block.',
    playedOn: peopleWith({ peers: 3 }),
  },
  anomaly: 'yes: Y is told so, and then the text is gone',
};
