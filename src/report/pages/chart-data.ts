/** The script of a page with charts gets a list of these. */
export interface Chart {
  /** Id of the canvas on which the chart is drawn. */
  id: string;
  /** `bars` are horizontal, so that every label has room. `lines` connect points. */
  kind: 'bars' | 'lines';
  x: ChartAxis;
  y: ChartAxis;
  /** Labels of the y axis, only for bars, each as its lines. */
  labels?: readonly string[][];
  series: readonly ChartSeries[];
}

export interface ChartAxis {
  title: string;
  scale: 'linear' | 'logarithmic' | 'labels';
  /** The places at which a logarithmic axis may have labels, ascending. Absent: the powers of ten. */
  ticks?: readonly { value: number; text: string }[];
}

export interface ChartSeries {
  name: string;
  /** A position in the palette. Series with the same position in several charts show the same thing. */
  colour: number;
  /**
   * For bars: the values at the labels, null where there is none. For lines: the points in the order in which they are
   * connected.
   */
  values: readonly (number | null)[] | readonly { x: number; y: number }[];
  /** Each value with its unit, as the terminal has it. */
  texts: readonly string[];
}
