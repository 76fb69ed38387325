// The pages for alerts.
import type { FeaturePages } from '#web/feature-pages.ts';
import { AlertPages } from './alerts.controller.ts';

export const alertsPages: FeaturePages = { routes: [AlertPages] };
