import { layoutScript } from './layout-script.ts';

/**
 * The picture's script, plain JavaScript without imports. It builds everything with DOM calls and `textContent`, so that
 * data is never parsed as markup.
 */
export const pictureScript = `'use strict';
(() => {
  const data = JSON.parse(document.getElementById('data').textContent);
  const PADDING = 7, POINT_GAP = 4, LABEL_LENGTH_MAX = 200;
${layoutScript}
  function html(name, properties, ...children) {
    const element = Object.assign(document.createElement(name), properties);
    element.append(...children);
    return element;
  }
  function setAttributes(element, attributes) {
    for (const key of Object.keys(attributes)) element.setAttribute(key, attributes[key]);
  }
  function svg(name, attributes, ...children) {
    const element = document.createElementNS('http://www.w3.org/2000/svg', name);
    setAttributes(element, attributes);
    element.append(...children);
    return element;
  }

  // The head: outcome, reason and controls.
  const controls = html('div', { className: 'controls' });
  const header = html('header', {},
    html('h1', { textContent: data.title }),
    html('span', { className: 'outcome ' + data.outcome, id: 'outcome', textContent: data.outcome }));
  if (data.reason) header.append(html('p', { className: 'reason', id: 'reason', textContent: data.reason }));
  if (data.survivors.length > 0) {
    const list = html('ul', { id: 'survivors' }, ...data.survivors.map((text) => html('li', { textContent: text })));
    header.append(html('details', {}, html('summary', { textContent: 'possible states just before the first error' }), list));
  }
  if (data.omitted > 0) header.append(html('p', { id: 'omitted', textContent: data.omitted + ' operations are not drawn' }));
  header.append(controls);

  // The order is drawn behind the bars, so that it crosses no label.
  const overlay = svg('g', { id: 'overlay', 'pointer-events': 'none' });
  const laneLines = svg('g', {});
  const drawing = svg('svg', { id: 'drawing' }, laneLines, overlay);
  const laneNames = svg('svg', { id: 'names' });
  const view = html('div', { id: 'view' }, html('div', { id: 'sheet' }, laneNames, drawing));
  const tooltip = html('div', { id: 'tooltip', hidden: true });
  document.body.append(header, view, tooltip);
  document.documentElement.style.setProperty('--head', header.offsetHeight + 'px');

  const ruler = document.createElement('canvas').getContext('2d');
  const { fontSize, fontFamily } = getComputedStyle(drawing);
  ruler.font = fontSize + ' ' + fontFamily;
  const widthOf = (text) => Math.ceil(ruler.measureText(text).width) + 2 * PADDING;
  const namesWidth = data.lanes.reduce((widest, name) => Math.max(widest, widthOf(name)), 0);

  // The place of each shape. The tooltip has the rest of a label that no screen could show.
  const bars = new Map();
  function bar(className, lane, from, to, text) {
    const label = text.length > LABEL_LENGTH_MAX ? text.slice(0, LABEL_LENGTH_MAX) + '…' : text;
    const shape = svg('g', { class: className, tabindex: 0 }, svg('rect', { height: BAR, rx: 3 }), svg('text', { x: PADDING, y: 15 }, label));
    bars.set(shape, { shape, lane, from, to, labelWidth: widthOf(label), x: 0, width: 0, shift: 0 });
    return shape;
  }
  const barOf = (id) => bars.get(shapes.get(id));

  // Hidden bars take no room, so that the operations of a witness move together.
  function arrange() {
    const visible = [...bars.values()].filter(({ shape }) => !shape.hasAttribute('hidden'));
    const { width, height, lanes } = layOut(visible);
    setAttributes(drawing, { width, height });
    setAttributes(laneNames, { width: namesWidth, height });
    laneLines.replaceChildren();
    laneNames.replaceChildren();
    lanes.forEach(({ top, bottom }, lane) => {
      laneLines.append(svg('line', { class: 'lane', x1: 0, x2: width, y1: bottom, y2: bottom }));
      laneNames.append(svg('text', { class: 'lane-name', x: PADDING, y: top + 15 }, data.lanes[lane]));
    });
    for (const { shape, x, y, width } of visible) {
      shape.setAttribute('transform', 'translate(' + x + ' ' + y + ')');
      shape.firstChild.setAttribute('width', width);
    }
    keepLabelsInView();
  }
  // A long bar may begin far to the left of the window.
  function keepLabelsInView() {
    const left = view.scrollLeft;
    for (const bar of bars.values()) {
      const shift = Math.max(0, Math.min(left - bar.x, bar.width - bar.labelWidth));
      if (shift !== bar.shift) bar.shape.lastChild.setAttribute('x', PADDING + shift);
      bar.shift = shift;
    }
  }
  view.addEventListener('scroll', keepLabelsInView);

  const shapes = new Map();
  const partitionOf = new Map();
  const operations = new Map();
  for (const partition of data.partitions) {
    partition.choice = new Map(partition.orderOf);
    for (const operation of partition.operations) {
      operations.set(operation.id, operation);
      partitionOf.set(operation.id, partition);
      const shape = bar('operation', operation.lane, operation.call, operation.return, operation.text);
      shape.setAttribute('data-operation', operation.id);
      if (operation.return === undefined) shape.classList.add('pending');
      if (data.witness.includes(operation.id)) shape.classList.add('witness');
      if (operation.id === data.firstError) shape.classList.add('error');
      shapes.set(operation.id, shape);
      drawing.append(shape);
    }
  }

  // Linearization points of one legal beginning, in order; the first error is marked if it has no place in it.
  let shown = new Map();
  function showOrder(partition, place) {
    const order = partition.orders[place];
    const taken = new Set();
    let x = 0, state = partition.initial;
    const corners = [];
    for (const [id, next] of order || []) {
      taken.add(id);
      shown.set(id, { before: state, after: next, place: taken.size, of: order.length });
      state = next;
      if (!operations.has(id)) continue;
      x = mark(barOf(id), x, 'valid');
      corners.push(x + ',' + (barOf(id).y + BAR / 2));
    }
    overlay.prepend(svg('polyline', { class: 'path', points: corners.join(' ') }));
    for (const { id } of partition.operations) shapes.get(id).classList.toggle('out', !taken.has(id));
    if (partitionOf.get(data.firstError) === partition && !taken.has(data.firstError))
      mark(barOf(data.firstError), x, 'invalid');
  }
  function mark({ x: left, y, width }, previous, kind) {
    const x = Math.min(Math.max(previous, left) + POINT_GAP, left + width);
    overlay.append(svg('line', { class: 'point ' + kind, x1: x, x2: x, y1: y - 5, y2: y + BAR + 5 }));
    return x;
  }

  const select = html('select', { id: 'partition' }, html('option', { value: '', textContent: 'all partitions' }),
    ...data.partitions.map((partition, place) => html('option', { value: String(place),
      textContent: (partition.key || 'the only one') + ' (' + partition.outcome + ')' })));
  let chosen, sticky = false;
  function isVisible(partition) {
    return select.value === '' || data.partitions[Number(select.value)] === partition;
  }
  function filter() {
    const onlyWitness = witnessBox && witnessBox.checked;
    for (const [id, shape] of shapes)
      shape.toggleAttribute('hidden', !isVisible(partitionOf.get(id)) || Boolean(onlyWitness && !data.witness.includes(id)));
    arrange();
    clear();
    if (firstError && isVisible(partitionOf.get(firstError.id))) scrollToError();
  }
  function draw() {
    overlay.replaceChildren();
    shown = new Map();
    const onlyWitness = witnessBox && witnessBox.checked;
    for (const partition of data.partitions) {
      for (const { id } of partition.operations) shapes.get(id).classList.toggle('chosen', id === chosen);
      if (!isVisible(partition) || onlyWitness) continue;
      const place = chosen !== undefined && partitionOf.get(chosen) === partition ? partition.choice.get(chosen) : 0;
      showOrder(partition, place === undefined ? 0 : place);
    }
  }

  function describe(id) {
    const operation = operations.get(id), step = shown.get(id), lines = [operation.text];
    lines.push(data.lanes[operation.lane] + ', ' + operation.times);
    if (step) lines.push('number ' + step.place + ' of ' + step.of + ' in this order', 'state before: ' + step.before, 'state after: ' + step.after);
    else lines.push(partitionOf.get(id).choice.has(id) ? 'not in the order shown' : 'in no legal order that was found');
    if (operation.metadata !== undefined) lines.push('metadata: ' + operation.metadata);
    return lines.join('\\n');
  }
  function showTooltip(text, event) {
    tooltip.textContent = text;
    tooltip.hidden = false;
    const box = tooltip.getBoundingClientRect();
    const x = event.clientX === undefined ? 20 : event.clientX, y = event.clientY === undefined ? 20 : event.clientY;
    tooltip.style.left = Math.max(4, Math.min(x + 14, innerWidth - box.width - 8)) + 'px';
    tooltip.style.top = Math.max(4, Math.min(y + 16, innerHeight - box.height - 8)) + 'px';
  }
  function clear() {
    sticky = false;
    chosen = undefined;
    tooltip.hidden = true;
    draw();
  }

  for (const [id, shape] of shapes) {
    shape.addEventListener('mouseenter', (event) => {
      if (sticky) return;
      chosen = id;
      draw();
      showTooltip(describe(id), event);
    });
    shape.addEventListener('mousemove', (event) => { if (!sticky) showTooltip(describe(id), event); });
    shape.addEventListener('mouseleave', () => { if (!sticky) clear(); });
    shape.addEventListener('click', (event) => {
      event.stopPropagation();
      if (sticky && chosen === id) return clear();
      sticky = true;
      chosen = id;
      draw();
      showTooltip(describe(id), event);
    });
  }
  view.addEventListener('click', clear);
  document.addEventListener('keydown', (event) => { if (event.key === 'Escape') clear(); });

  // Annotations, and a legend that hides their groups.
  const groups = new Map();
  for (const annotation of data.annotations) {
    const isPoint = annotation.end === undefined;
    const shape = bar('annotation', annotation.lane, annotation.start, isPoint ? annotation.start : annotation.end, annotation.description);
    const [box, label] = shape.children;
    if (annotation.backgroundColor) box.style.fill = annotation.backgroundColor;
    if (annotation.textColor) label.style.fill = annotation.textColor;
    const lines = [annotation.description, annotation.times];
    if (annotation.details) lines.push(annotation.details);
    let kept = false;
    shape.addEventListener('mousemove', (event) => { if (!sticky) showTooltip(lines.join('\\n'), event); });
    shape.addEventListener('mouseleave', () => { if (!sticky) tooltip.hidden = true; });
    shape.addEventListener('click', (event) => {
      event.stopPropagation();
      clear();
      kept = !kept;
      sticky = kept;
      if (kept) showTooltip(lines.join('\\n'), event);
    });
    drawing.append(shape);
    const name = annotation.group || 'annotations';
    if (!groups.has(name)) groups.set(name, []);
    groups.get(name).push([shape, annotation.backgroundColor]);
  }
  const firstError = operations.get(data.firstError);
  function scrollToError() {
    const { x, y, labelWidth } = barOf(firstError.id);
    view.scrollTo({ left: x - Math.max(0, view.clientWidth - namesWidth - labelWidth) * 0.75, top: y - view.clientHeight / 2 });
  }
  if (firstError) {
    const jump = html('button', { id: 'jump', textContent: 'jump to first error' });
    jump.addEventListener('click', () => {
      if (!isVisible(partitionOf.get(firstError.id))) select.value = '0';
      filter();
      sticky = true;
      chosen = firstError.id;
      draw();
      const box = shapes.get(firstError.id).getBoundingClientRect();
      showTooltip(describe(firstError.id), { clientX: box.left, clientY: box.bottom });
    });
    controls.append(jump);
  }
  if (data.partitions.length > 1) controls.append(select);
  const witnessBox = data.witness.length > 0 ? html('input', { type: 'checkbox', id: 'witness' }) : undefined;
  if (witnessBox) {
    witnessBox.addEventListener('change', filter);
    controls.append(html('label', {}, witnessBox, ' only the ' + data.witness.length + ' operations of the witness'));
  }
  for (const [name, members] of groups) {
    const box = html('input', { type: 'checkbox', checked: true, className: 'group' });
    box.addEventListener('change', () => {
      for (const [shape] of members) shape.toggleAttribute('hidden', !box.checked);
      arrange();
      draw();
    });
    const swatch = html('span', { className: 'swatch' });
    swatch.style.background = members[0][1] || '#f3e3c2';
    controls.append(html('label', { className: 'legend' }, box, swatch, name));
  }
  if (data.outcome === 'illegal' && data.partitions.length > 1) select.value = '0';
  select.addEventListener('change', filter);
  document.documentElement.style.setProperty('--head', header.offsetHeight + 'px');
  filter();
})();
`;
