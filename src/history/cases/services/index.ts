// Services that pages inject.
export { CaseOutlooks, type CaseOutlook } from '../outlook.service.ts';
