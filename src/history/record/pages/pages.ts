// The pages that show the record as sentences.
import type { FeaturePages } from '#web/feature-pages.ts';
import { Histories } from './histories.ts';
import { RecordPages } from './record.controller.ts';

export const recordPages: FeaturePages = { routes: [RecordPages], providers: [Histories] };
