import type { Day, Period } from '#kernel';
import type { ReadView } from '../stories/index.ts';
import type { Clearance } from './clearance.ts';
import type { Dashboard } from './dashboard.ts';

export interface DashboardQuery {
  readonly period: Period;
  readonly today: Day;
  readonly clearance: Clearance;
}

export async function readDashboard(_read: ReadView, _query: DashboardQuery): Promise<Dashboard> {
  throw new Error('lands shortly');
}
