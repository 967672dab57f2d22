import { isAmong, weightOf } from '../../src/base/contract.ts';
import { COURSE_IDS, findCourse } from '../../src/labs/courses/registry.ts';
import { CONTRACTS } from '../../src/labs/registry.ts';
import { page, table } from './markdown.ts';

const YEARS = COURSE_IDS.map(Number).filter(Number.isInteger);

/** The weight in most years, with the exceptions. */
function weightInGo(clause, where) {
  const usual = weightOf(clause, 0, where);
  const others = YEARS.filter((year) => weightOf(clause, year, where) !== usual);
  return [usual, ...others.map((year) => `${weightOf(clause, year, where)} in ${year}`)].join('; ');
}

/** A row for each clause that is not always an error. One row has the limits in short runs, and an exception has its own. */
function differences() {
  const rowOf = (what, clause, where) => [what, weightOf(clause, 'instructions', where), weightInGo(clause, where)];
  const clauses = CONTRACTS.flatMap(({ faults, rules }) => [...faults, ...rules]);
  const rows = clauses.flatMap((clause) => {
    const isUsualLimit = clause.kind === 'performance' && clause.inShortRuns?.pages !== undefined;
    const inShortRuns = isUsualLimit ? 'a limit of speed or size' : `\`${clause.id}\``;
    return [
      ...(clause.weights ? [rowOf(`\`${clause.id}\``, clause)] : []),
      ...(clause.inShortRuns ? [rowOf(`${inShortRuns}, in a short run`, clause, { isShortRun: true })] : []),
    ];
  });
  return [...new Map(rows.map((row) => [row.join(), row])).values()];
}

function minorRules() {
  const tests = COURSE_IDS.flatMap((id) => findCourse(id).tests);
  const listed = (names = []) => [...new Set(names)].map((name) => `\`${name}\``).join(', ');
  const isAbout = (rule, { property, alsoAbout = [] }) =>
    isAmong(
      rule,
      [property, ...alsoAbout].map(({ id }) => id),
    );
  return CONTRACTS.flatMap(({ rules }) => rules.filter(({ isMinor }) => isMinor)).map((rule) => [
    listed([rule.id]),
    listed(tests.filter((test) => isAbout(rule, test)).map(({ name }) => name)),
    listed(rule.subjectOf),
  ]);
}

function section({ title, bases, faults, inputs, rules }) {
  const rowsOf = (what, clauses) => clauses.map((each) => [`\`${each.id}\``, what + each.sentence]);
  return [
    `## ${title}`,
    ...(bases.length > 0
      ? [`Everything under ${bases.map((base) => `“${base.title}”`).join(' and ')} holds, too.`]
      : []),
    table(['id', 'clause'], [...rowsOf('Fault: ', faults), ...rowsOf('Input: ', inputs), ...rowsOf('', rules)]),
  ];
}

/** The contract of every lab. */
export function rulesPage(): string {
  return page(
    '# Rules',
    [
      'Each lab has a _contract_: the faults that your code must survive, the inputs that it must accept, and the rules that it must keep.',
      'A report names the broken rule by its id. `labs verify --student` also names the instructions or the paper that state the rule.',
    ].join('\n'),
    '## Weights',
    [
      'TypeScript has to follow our instructions. Go has to follow the course’s pages, which demand less. An _error_ costs points, and a',
      '_warning_ does not. No test looks for what is _allowed_. Every rule and fault that this table does not list is an error in both languages.',
      'A rule may weigh less in the [short runs](which-tests-run.md#short-runs) of a stricter test.',
    ].join('\n'),
    table(['rule or fault', 'TypeScript', 'Go'], differences()),
    'If a fault is a warning, a failure costs points only if it also happens without that fault.',
    '## Minor rules',
    '[The marking](points.md#the-marking) says what these rules cost.',
    table(['rule', 'tests that are about it', 'not minor in'], minorRules()),
    ...CONTRACTS.flatMap(section),
  );
}
