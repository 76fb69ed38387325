// The map of places, and its gates.
import type { FeaturePages } from '#web/feature-pages.ts';
import { NetworkPages } from './network.controller.ts';

export const networkPages: FeaturePages = { routes: [NetworkPages] };
