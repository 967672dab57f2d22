import type { ChartAxis } from '../../../report/pages/chart-data.ts';
import { timeText } from '../figures.ts';

/** Round durations in each unit, from 1 µs to 100 h. */
const MARKS_MS = [0.001, 0.01, 0.1, 1, 10, 100, 1_000, 10_000, 60_000, 600_000, 7_200_000, 36_000_000, 360_000_000];

/** An axis of milliseconds, whose labels have the same units as the values beside it. */
export const TIME_AXIS: ChartAxis = {
  title: '',
  scale: 'logarithmic',
  ticks: MARKS_MS.map((value) => ({ value, text: timeText(value) })),
};
