/**
 * The part of the picture's script that gives each bar its place.
 *
 * Only the order of times matters, so each moment is as wide as the labels of the bars that end there need. Bars overlap
 * from left to right exactly if they overlap in time. A lane has several rows if its own bars overlap.
 */
export const layoutScript = `
  const ROW = 36, BAR = 22, MARGIN = 14, GAP = 10;

  // Sets x, y and width of bars that have a lane, a labelWidth and the ranks from and to. A pending bar has no "to".
  function layOut(bars) {
    const sorted = [...bars].sort((a, b) => a.from - b.from);
    const moments = new Map();
    const momentAt = (rank) => moments.get(rank) || moments.set(rank, { starting: [], ending: [] }).get(rank);
    const lanes = [];
    for (const bar of sorted) {
      const to = bar.to === undefined ? Infinity : bar.to;
      momentAt(bar.from).starting.push(bar);
      momentAt(to).ending.push(bar);
      const { rowEnds } = (lanes[bar.lane] ||= { rowEnds: [] });
      const free = rowEnds.findIndex((end) => end < bar.from);
      bar.row = free < 0 ? rowEnds.length : free;
      rowEnds[bar.row] = to;
    }
    let x = MARGIN;
    for (const [, { starting, ending }] of [...moments].sort(([a], [b]) => a - b)) {
      for (const bar of starting) bar.x = x;
      x = ending.reduce((end, bar) => Math.max(end, bar.x + bar.labelWidth), x + GAP);
      for (const bar of ending) bar.width = x - bar.x;
      x += GAP;
    }
    let y = MARGIN;
    lanes.forEach((lane) => {
      lane.top = y;
      y += lane.rowEnds.length * ROW;
      lane.bottom = y - (ROW - BAR) / 2;
    });
    for (const bar of bars) bar.y = lanes[bar.lane].top + bar.row * ROW;
    return { width: x + MARGIN, height: y + MARGIN, lanes };
  }
`;
