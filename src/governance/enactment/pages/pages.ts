// Registers the pages for the guardians' powers and for emergency measures.
import type { FeaturePages } from '#web/feature-pages.ts';
import { barrierForm } from '../../sessions/pages/mandates/barrier.forms.ts';
import { MandatePages } from '../../sessions/pages/mandates/mandates.controller.ts';
import { suspensionForm } from '../../suspensions/pages/suspension.forms.tsx';
import { vetoForm } from './veto.forms.ts';

export const guardiansPages: FeaturePages = { routes: [vetoForm, suspensionForm, barrierForm, MandatePages] };
