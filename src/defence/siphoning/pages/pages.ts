// Who is after what.
import type { FeaturePages } from '#web/feature-pages.ts';
import { reportForm, withdrawalForm } from './report.forms.ts';
import { SiphoningPages } from './siphoning.controller.ts';

export const siphoningPages: FeaturePages = { routes: [reportForm, withdrawalForm, SiphoningPages] };
