// The pages that show which outside parties are trying to get which materials.
import type { FeaturePages } from '#web/feature-pages.ts';
import { reportForm, withdrawalForm } from './report.forms.ts';
import { SiphoningPages } from './siphoning.controller.ts';

export const siphoningPages: FeaturePages = { routes: [reportForm, withdrawalForm, SiphoningPages] };
