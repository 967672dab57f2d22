import { expect, test } from 'vitest';
import { reportedRuns } from '../../../../cli/labs.ts';
import { MACHINES } from '../../../../go/machines.ts';
import { EditedModule, TEST } from './edited-module.ts';

const CAPTURES = `package loop

func First() int {
	var reads []func() int
	for i := 0; i < 3; i++ {
		reads = append(reads, func() int { return i })
	}
	return reads[0]()
}
`;
const PRINTS = 'package loop\n\nimport "testing"\n\nfunc TestFirst(t *testing.T) { t.Fatal(First()) }\n';

// The compiler must keep the language version after a line directive, which each of our native copies has.
test.runIf(MACHINES.includes('native'))(
  'go.mod decides whether the iterations of a loop share its variable',
  async () => {
    const module = new EditedModule();
    const firstAfter = async (changes) => {
      module.change(changes);
      return reportedRuns(await module.labs(...TEST, 'TestFirst'))[0].failure.message;
    };
    expect(await firstAfter({ 'loop/loop.go': CAPTURES, 'loop/loop_test.go': PRINTS })).toBe('3');
    expect(await firstAfter({ 'loop/loop.go': ['< 3', '< 4'] })).toBe('4');
    expect(await firstAfter({ 'go.mod': ['1.19', '1.22'] })).toBe('0');
  },
);
