// The pages for downloading and verifying case files.
import type { FeaturePages } from '#web/feature-pages.ts';
import { CaseFilePages } from './file.controller.ts';
import { VerifyPages } from './verify.controller.ts';

export const caseFilesPages: FeaturePages = { routes: [CaseFilePages, VerifyPages] };
