import { defineTest, type Lab, type TestDefinition } from './define-test.ts';
import { inCamelCase, type LabTest } from './lab-test.ts';

/** The tests of a file, in the order in which they run. */
export class TestList<LabScenario> {
  readonly all: LabTest[] = [];
  readonly #lab: Lab<LabScenario>;
  readonly #part: string;
  readonly #shared: Partial<TestDefinition<LabScenario>>;

  /** @param shared holds for each test that says nothing else. In a `goName`, `<name>` stands for the test's name in camel case. */
  constructor(lab: Lab<LabScenario>, part: string, shared: Partial<TestDefinition<NoInfer<LabScenario>>> = {}) {
    this.#lab = lab;
    this.#part = part;
    this.#shared = shared;
  }

  /** @param name within the part: `backup`. */
  add(name: string, own: TestDefinition<LabScenario>): void {
    const definition = { ...this.#shared, ...own, name: `${this.#part}/${name}` };
    const goName = definition.goName?.replace('<name>', inCamelCase(name));
    this.all.push(defineTest(this.#lab, { ...definition, ...(goName !== undefined && { goName }) }));
  }
}
