// Providers that pages use.
export { MaterialReports } from '../material.service.ts';
