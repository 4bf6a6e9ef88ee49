// Lines over time, by uPlot.

const SERIES_MAX = 40;
const COLOURS = ['--line-1', '--line-2', '--line-3', '--line-4', '--line-5', '--line-6', '--line-7', '--line-8'];
const HEIGHT = 260;

function isNumber(value) {
  return typeof value === 'number' || typeof value === 'bigint';
}

/** @returns {Array<{one: Object, time: number, at: number}>} a series, and the indexes of two of its columns */
function numericColumns(series) {
  return series.flatMap(one => {
    const time = one.columns.indexOf('time');
    return time < 0 ? [] : [...one.columns.keys()]
      .filter(at => at !== time && one.values.some(row => isNumber(row[at])))
      .map(at => ({ one, time, at }));
  });
}

/**
 * @param {boolean} named whether the label has the measurement
 * @returns {{label: string, times: number[], values: number[]}}
 */
function lineOf({ one, time, at }, named) {
  const tags = Object.entries(one.tags ?? {}).map(([key, value]) => `${key}=${value}`).join(' ');
  const points = one.values
    .filter(row => isNumber(row[at]))
    .map(row => [Date.parse(row[time]) / 1000, Number(row[at])])
    .sort((a, b) => a[0] - b[0]);
  return {
    label: [named ? one.name : '', one.columns[at], tags].filter(part => part).join(' '),
    times: points.map(point => point[0]),
    values: points.map(point => point[1]),
  };
}

const COMPACT = new Intl.NumberFormat('en-US', { notation: 'compact', maximumSignificantDigits: 6 });

/** Times of day, and the date where it changes. */
function timeTexts(plot, seconds, axis, space, step) {
  let before = '';
  return seconds.map(one => {
    const [date, time] = new Date(one * 1000).toISOString().split('T');
    const shownDate = date === before ? '' : date;
    before = date;
    return step >= 86_400 ? date : `${time.slice(0, step < 60 ? 8 : 5)}\n${shownDate}`;
  });
}

/**
 * Draws into an element that is in the page, for as long as the signal lasts.
 *
 * @returns {string} what is left out; '' if nothing is, null if there is nothing to draw
 */
export function draw(parent, series, signal) {
  const all = numericColumns(series);
  const named = series.some(one => one.name !== series[0].name);
  const lines = all.slice(0, SERIES_MAX).map(column => lineOf(column, named));
  if (!lines.some(line => new Set(line.times).size > 1)) {
    return null;
  }
  const data = uPlot.join(lines.map(line => [line.times, line.values]), lines.map(line => line.times.map(() => 2)));
  // Gaps between the points of one series are those of others: they are drawn over.
  const scheme = matchMedia('(prefers-color-scheme: dark)');
  let plot;
  const make = () => {
    plot?.destroy();
    const style = getComputedStyle(parent);
    const colour = name => style.getPropertyValue(name).trim();
    const axis = { stroke: colour('--dim'), grid: { stroke: colour('--border'), width: 1 }, ticks: { stroke: colour('--border'), width: 1 } };
    plot = new uPlot({
      width: parent.clientWidth,
      height: HEIGHT,
      tzDate: seconds => uPlot.tzDate(new Date(seconds * 1000), 'Etc/UTC'),
      axes: [
        { ...axis, values: timeTexts, space: 90 },
        { ...axis, size: 64, values: (own, numbers) => numbers.map(one => COMPACT.format(one)) },
      ],
      series: [
        { label: 'UTC', value: '{YYYY}-{MM}-{DD} {HH}:{mm}:{ss}' },
        ...lines.map((line, at) => ({
          label: line.label,
          stroke: colour(COLOURS[at % COLOURS.length]),
          width: 1.5,
          spanGaps: true,
          points: { show: line.times.length < 60 },
        })),
      ],
    }, data, parent);
  };
  make();
  const resized = new ResizeObserver(() => plot.setSize({ width: parent.clientWidth, height: HEIGHT }));
  resized.observe(parent);
  scheme.addEventListener('change', make, { signal });
  signal.addEventListener('abort', () => {
    resized.disconnect();
    plot.destroy();
  });
  return all.length > lines.length ? `The chart shows ${lines.length} of ${all.length} lines.` : '';
}
