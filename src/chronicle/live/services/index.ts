// Providers that pages use.
export { LiveReports, type LiveHeading, type LiveLine, type LiveReport } from '../live.service.ts';
