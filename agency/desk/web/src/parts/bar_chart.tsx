// Charts of counts over time. The library is a file of its own, which only pages with a chart load.
import { useEffect, useRef } from 'preact/hooks';
import type uPlot from 'uplot';
import { number } from '../words';

const LIBRARY = '/chart.js';
const HEIGHT = 150;
const FONT = '13px system-ui, "Noto Sans", sans-serif';
const HEADROOM = 1.2; // for the marks

export interface Bars {
  /** Under each bar, as far as there is room. */
  labels: string[];
  values: number[];
  /** These have another colour, and a triangle. */
  marked: boolean[];
  /** A dashed line. */
  limit?: number;
}

const colour = (name: string) => getComputedStyle(document.documentElement).getPropertyValue(name);

function drawMarks(chart: uPlot, { values, marked, limit }: Bars, pixel: number) {
  const { ctx, bbox } = chart;
  ctx.save();
  if (limit) {
    const y = chart.valToPos(limit, 'y', true);
    ctx.strokeStyle = colour('--ink');
    ctx.lineWidth = 2 * pixel;
    ctx.setLineDash([6 * pixel, 4 * pixel]);
    ctx.stroke(new Path2D(`M${bbox.left} ${y}h${bbox.width}`));
  }
  ctx.fillStyle = colour('--bad');
  values.forEach((value, i) => {
    const [x, y] = [chart.valToPos(i, 'x', true), chart.valToPos(value, 'y', true)];
    if (marked[i]) ctx.fill(new Path2D(`M${x} ${y - 13 * pixel}l${6 * pixel} ${10 * pixel}h${-12 * pixel}z`));
  });
  ctx.restore();
}

function plot(Plot: typeof uPlot, box: HTMLElement, bars: Bars): uPlot {
  const { labels, values, marked, limit = 0 } = bars;
  const isMirrored = document.documentElement.dir === 'rtl';
  const last = values.length - 1;
  const most = Math.max(...values, limit, 4);
  const series = (fill: string) => ({ fill: colour(fill), width: 0, paths: Plot.paths.bars?.({ size: [0.8, 28] }), points: { show: false } });
  const axis = { font: FONT, stroke: colour('--soft') };
  // From the newest bar backwards, so that it always has a label.
  const splits = (chart: uPlot) => {
    const step = Math.ceil(values.length / Math.max(1, Math.floor(chart.width / 130)));
    return values.map((_, i) => i).filter((i) => (last - i) % step === 0);
  };
  const options: uPlot.Options = {
    width: box.clientWidth,
    height: HEIGHT,
    padding: isMirrored ? [8, 0, 0, 36] : [8, 36, 0, 0],
    legend: { show: false },
    cursor: { show: false },
    scales: { x: { time: false, dir: isMirrored ? -1 : 1, range: [-0.6, last + 0.6] }, y: { range: [0, most * HEADROOM] } },
    axes: [
      { ...axis, size: 32, grid: { show: false }, splits, values: (_, all) => all.map((i) => `\u2068${labels[i]}\u2069`) },
      {
        ...axis,
        side: isMirrored ? 1 : 3,
        size: 22 + 8 * number(Math.ceil(most * HEADROOM)).length,
        incrs: Array.from({ length: 10 }, (_, power) => [1, 2, 5].map((digit) => digit * 10 ** power)).flat(),
        space: 24,
        grid: { width: 1 },
        values: (_, all) => all.map((value) => number(value)),
      },
    ],
    series: [{}, series('--accent'), series('--bad')],
    hooks: { draw: [(chart) => drawMarks(chart, bars, Plot.pxRatio)] },
  };
  const only = (isMarked: boolean) => values.map((value, i) => (value > 0 && marked[i] === isMarked ? value : null));
  return new Plot(options, [values.map((_, i) => i), only(false), only(true)], box);
}

/** `name` says what the picture shows. The caller gives its figures as text, too, and a way to choose a bar without a pointer. */
export function BarChart({ name, bars, onChoose }: { name: string; bars: Bars; onChoose?: (bar: number) => void }) {
  const frame = useRef<HTMLDivElement>(null);
  const drawn = useRef<uPlot>(undefined);
  // A bar's whole column counts, because a low bar is hard to hit.
  const barAt = ({ clientX }: MouseEvent) => {
    const bar = drawn.current ? Math.round(drawn.current.posToVal(clientX - drawn.current.over.getBoundingClientRect().left, 'x')) : -1;
    return bars.values[bar] > 0 ? bar : undefined;
  };
  const choose = (event: MouseEvent) => {
    const bar = barAt(event);
    if (bar !== undefined) onChoose?.(bar);
  };
  const point = (event: MouseEvent) => frame.current!.classList.toggle('choosable', onChoose !== undefined && barAt(event) !== undefined);
  useEffect(() => {
    const box = frame.current!;
    let chart: uPlot | undefined;
    let isOver = false;
    const resized = new ResizeObserver(() => chart?.setSize({ width: box.clientWidth, height: HEIGHT }));
    void (import(LIBRARY) as Promise<{ default: typeof uPlot }>).then((library) => {
      if (isOver) return;
      drawn.current = chart = plot(library.default, box, bars);
      resized.observe(box);
    });
    return () => {
      isOver = true;
      resized.disconnect();
      chart?.destroy();
    };
  }, [JSON.stringify(bars)]);
  return <div class="chart" role="img" aria-label={name} dir="ltr" ref={frame} onClick={choose} onMouseMove={point} />;
}
