// The pages, forms and download of documentaries.
import type { FeaturePages } from '#web/feature-pages.ts';
import { DocumentaryPages } from './documentaries.controller.ts';
import { Documentaries } from './documentaries.service.ts';
import { documentaryForms } from './documentary.forms.tsx';
import { DocumentaryDownloadController } from './download.controller.ts';

export const documentariesPages: FeaturePages = {
  routes: [DocumentaryPages, DocumentaryDownloadController, ...documentaryForms],
  providers: [Documentaries],
};
