import { EXIT } from '../../base/errors.ts';
import { checkOutput, writeOutput } from '../../base/output-file.ts';
import {
  sweptRows,
  type TableKind,
  tableHeading,
  tableLegend,
  tableRow,
} from '../../lectures/compare/compare-table.ts';
import type { ComparedSystem } from '../../lectures/compare/comparison.ts';
import { comparePage } from '../../lectures/compare/page/compare-page.ts';
import { comparisonFigures } from '../../lectures/compare/page/comparison-figures.ts';
import { comparisonHeadline, sweepHeadline } from '../../lectures/compare/page/headline.ts';
import { sweepCharts } from '../../lectures/compare/page/sweep-charts.ts';
import { comparisonTable, sweepTable } from '../../lectures/compare/page/verdict-table.ts';
import { proportionsOf } from '../../lectures/compare/papers/proportions.ts';
import { hasBursts, type RunPlan } from '../../lectures/compare/run-plan.ts';
import type { SweepId, SweptSystem } from '../../lectures/compare/sweep.ts';

/** The plan of a comparison and the form of its report. */
export interface CompareReportOptions {
  plan: RunPlan;
  seeds: number;
  /** A first line above the conditions. */
  subject?: string;
  sweep?: SweepId | undefined;
  /** True when all systems are below their limits. */
  isUsualLoad?: boolean;
  /** Shortens the text of a run without faults, so that the user's services and the baselines fit one screen. */
  isBrief?: boolean;
  reporter: string;
  html?: string | undefined;
}

/**
 * Reports a comparison. As text, results are printed one by one. As JSON, one document is printed at the end. A page is
 * written on request.
 */
export class CompareReport {
  readonly #options: CompareReportOptions;
  readonly #isText: boolean;
  readonly #results: ComparedSystem[] = [];
  readonly #swept: SweptSystem[] = [];

  constructor(options: CompareReportOptions) {
    this.#options = options;
    this.#isText = options.reporter === 'text';
    if (options.html !== undefined) checkOutput(options.html);
    if (!this.#isText) return;
    if (options.subject !== undefined) console.log(`${options.subject}\n`);
    const conditions = this.#conditions().filter(([name]) => !(options.isBrief && name === 'faults'));
    console.log(tableHeading(conditions, this.#kind()));
  }

  add(result: ComparedSystem): void {
    const above = this.#results.at(-1);
    this.#results.push(result);
    const { plan, isBrief = false } = this.#options;
    if (this.#isText) console.log(tableRow(result, { plan, isBrief, above }));
  }

  addSwept(system: SweptSystem): void {
    this.#swept.push(system);
    if (this.#isText) console.log(sweptRows(system, this.#options.sweep));
  }

  get isEmpty(): boolean {
    return this.#results.length + this.#swept.length === 0;
  }

  /** @returns the exit code. */
  end(): number {
    const { html } = this.#options;
    const rows = [...this.#results, ...this.#swept];
    const hasOwn = rows.some(({ isOwn }) => isOwn);
    if (this.#isText) console.log(tableLegend(this.#kind(), hasOwn));
    else process.stdout.write(`${JSON.stringify(this.#document(), null, 2)}\n`);
    if (html !== undefined) writeOutput(html, this.#page());
    const verdicts = rows.map(({ verdict }) => verdict);
    if (verdicts.includes('illegal')) return EXIT.failed;
    return verdicts.includes('unknown') ? EXIT.inconclusive : EXIT.passed;
  }

  #kind(): TableKind {
    const { sweep, plan } = this.#options;
    return sweep ?? (plan.faults.inject === undefined ? 'costs' : 'fault');
  }

  /** The JSON document. A change of its shape needs a new version. */
  #document(): Record<string, unknown> {
    const { plan, seeds, sweep, isUsualLoad } = this.#options;
    return {
      version: 2,
      workload: plan.workload.id,
      topology: plan.topology.id,
      faults: plan.faults.id,
      seed: plan.seed,
      seeds,
      clients: plan.clients,
      requests: plan.requests,
      ratePerS: plan.ratePerS ?? null,
      sweep: sweep ?? null,
      systems: sweep === undefined ? this.#results : this.#swept,
      // The lectures' statements about costs hold only for systems that are below their limits.
      proportions: this.#kind() === 'costs' && isUsualLoad ? proportionsOf(this.#results) : [],
    };
  }

  #page(): string {
    const { sweep } = this.#options;
    const [conditions, results, swept] = [this.#conditions(), this.#results, this.#swept];
    return comparePage(
      sweep === undefined
        ? {
            conditions,
            title: comparisonHeadline(results),
            table: comparisonTable(results),
            figures: comparisonFigures(results),
          }
        : { conditions, title: sweepHeadline(swept), table: sweepTable(swept), figures: sweepCharts(sweep, swept) },
    );
  }

  #conditions(): (readonly [string, string])[] {
    const { workload, topology, faults, role } = this.#options.plan;
    return [
      ['workload', workload.title],
      ['topology', topology.title],
      ['faults', role === undefined ? faults.title : `${faults.title} (here: the ${role})`],
      ['runs', this.#runs()],
    ];
  }

  #runs(): string {
    const { plan, seeds, sweep } = this.#options;
    const { seed, clients, ratePerS } = plan;
    const ofSeeds = seeds === 1 ? `seed ${seed}` : `${seeds} seeds from ${seed} on, medians`;
    if (sweep === 'load') return `${ofSeeds}; ${clients} clients or more, increasing request rates`;
    const load = ratePerS === undefined ? 'each busy all the time' : 'with requests at random times';
    const bursts = hasBursts(plan) && !plan.isProbed ? ', and a burst at the fault' : '';
    return `${ofSeeds}; ${clients} clients, ${load}${bursts}`;
  }
}
