import * as fc from 'fast-check';
import { describe } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { cases, expectAgreement } from '../../autograder-agreement.ts';
import { hasGo } from '../../go/has-go.ts';
import { checkProperty } from '../../property.ts';

const OF_HANDOUT = cases(['counter'], {
  '.course': undefined,
  '.handout': packagePath('templates', 'course', 'handout'),
  '.studentFiles': ['counter/counter.go'],
});

describe.skipIf(!hasGo())('an autograder with a handout', () => {
  checkProperty(
    'plans the runs and points of labs grade, or the export says why not',
    fc.property(OF_HANDOUT, expectAgreement),
    20,
  );
});
