import type { Chart } from '../chart-data.ts';
import { drawChart } from './draw-chart.ts';

const charts = JSON.parse(document.getElementById('data')?.textContent ?? '') as Chart[];
for (const chart of charts) drawChart(document.getElementById(chart.id) as HTMLCanvasElement, chart);
