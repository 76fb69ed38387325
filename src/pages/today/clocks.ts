// Today shows the same clocks as `GET /deadlines`.
export { clocksIn, pathOf, type Runs } from '../../my-page/index.ts';
