import { useEffect, useRef } from 'preact/hooks';
import type { Ran, Statement } from '../../../../failures/own-code/code-of-run.ts';
import { decisionFor } from '../../../../failures/own-code/decision.ts';
import { showPath } from '../../../../harness/nodes/variables/value.ts';
import { certaintyWords } from '../../../../testkit/lab-test/certainty.ts';
import { type CodeProps, Quoted } from './source-line.tsx';
import { Outcomes } from './statements.tsx';
import { trailOfVariable } from './trail.ts';

/** The statement that wrote the variable which somebody has asked about; or else the one that decided the step. */
export function Answer({ page, code, step }: CodeProps) {
  const asked = page.asked.value;
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    if (asked !== undefined) box.current?.closest('.panel')?.scrollTo({ top: 0 });
  }, [asked]);
  const decision =
    asked?.statement === undefined ? page.decisionIn(step) : decisionFor(code.ranIn(step), asked.statement);
  const quote = (statement: Statement, ran: readonly Ran[]) => (
    <Quoted key={statement} {...statement} text={code.textOf(statement)} data={page.data}>
      <Outcomes ran={ran} />
    </Quoted>
  );
  const quoted = decision?.shown.map((ran) => quote(ran.statement, [ran]));
  if (asked === undefined) {
    return decision === undefined ? null : (
      <section class="answer" aria-label="The statement that decided">
        {page.decisionIn(step)?.isGuess && <p class="faint">{certaintyWords('code', { certainty: 'guess' })}</p>}
        {quoted}
      </section>
    );
  }
  const { path, statement } = asked;
  return (
    <section class="answer asked" ref={box} aria-label="The last writer">
      <p>
        <b>{showPath(path)}</b> got its value in this event
        {statement === undefined ? ', but not from a line of yours.' : '.'}{' '}
        <button type="button" class="all" onClick={() => page.follow(trailOfVariable(code, path))}>
          Follow it on all servers
        </button>
      </p>
      {statement === undefined ? null : decision?.wrote === undefined ? quote(statement, []) : quoted}
    </section>
  );
}
