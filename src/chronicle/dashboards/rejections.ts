// Why a read of figures is refused.
import { defineRejections } from '#kernel';

export const MAX_ROWS = 10_000;
export const MAX_YEARS = 100;

export const dashboardRejections = defineRejections({
  FigureNotPublic: [403, 'this figure is only for members', 'Sign in, or ask a steward for a read key.'],
  MeasureNotKeptThatWay: [
    400,
    'this measure cannot be grouped or filtered that way',
    'Use one of the choices in `possible`, or leave it out.',
  ],
  SeriesTooLong: [
    422,
    `the series would have more than ${MAX_ROWS.toLocaleString('en')} rows`,
    'Use the step in `stepThatFits`, a shorter period, or a filter.',
  ],
  TooManyYears: [422, `a dashboard covers ${MAX_YEARS} years at most`, 'Check the years, or choose a shorter period.'],
});
