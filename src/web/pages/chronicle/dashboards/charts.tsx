// The charts that the dashboard shares with the wall, embedded pages and reports. They need no script and no inline
// styles. Shapes are placed in percentages, so a chart fills its container while its text keeps the size around it.
export { CustodyChart, hasWeightMoved } from './custody-chart.tsx';
export { ProtocolTimeline } from './protocol-timeline.tsx';
