/** Text for the charts of the attacks on a longest chain, which the lessons also show. */

const percent = (value: number) => `${value}\u00A0%`
const number = (value: number) => value.toLocaleString('en-GB')

/** Formats a rate from 0 to 1. A small rate keeps two significant digits, so it never reads as 0. */
function rate(value: number): string {
  const digits =
    value > 0 && value < 0.01 ? { maximumSignificantDigits: 2 } : { minimumFractionDigits: 1, maximumFractionDigits: 1 }
  return `${(100 * value).toLocaleString('en-GB', digits)}\u00A0%`
}

const INTERVAL = '95\u00A0% confidence interval'

export const attackText = {
  percent,
  number,
  rate,
  interval: ({ low, high }: { low: number; high: number }) => `${rate(low)} to ${rate(high)}`,
  count: ({ hits, total }: { hits: number; total: number }) => `${number(hits)} of ${number(total)}`,
  measured: `Measured, with ${INTERVAL}`,
  cancelled: 'The measurement was stopped.',
  showTable: 'Show the numbers'
}

export const doubleSpendChartText = {
  title: (power: number) => `Successful double spends with ${percent(power)} of the hash power`,
  summary: (first: number, depth: number, last: number) =>
    `Chart of the success rate by confirmations. It measures ${rate(first)} at 1 confirmation and ${rate(last)} at ${depth}.`,
  axis: 'Confirmations that the merchant waits for',
  exact: 'Exact formula (Rosenfeld)',
  nakamoto: 'Approximation (Nakamoto)',
  columns: ['Confirmations', 'Measured', 'Exact', 'Nakamoto', INTERVAL, 'Successes']
}

interface SharePoint {
  percent: number
  measured: { rate: number }
}

export const selfishMiningChartText = {
  title: (gamma: number) => `The selfish miner’s share of the main chain, with γ\u00A0=\u00A0${percent(gamma)}`,
  summary: (first: SharePoint, last: SharePoint) =>
    `Chart of the share of blocks by hash power. It measures ${rate(first.measured.rate)} with ${percent(first.percent)} of the hash power and ${rate(last.measured.rate)} with ${percent(last.percent)}.`,
  axis: 'The selfish miner’s hash power',
  theory: 'Formula (Eyal and Sirer)',
  honest: 'Share if it mined honestly',
  columns: ['Hash power', 'Measured', 'Formula', INTERVAL, 'Blocks']
}
