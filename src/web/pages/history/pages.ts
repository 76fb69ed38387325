// The history area's part of `WebModule`: its pages and forms, and the providers that only they inject.
import { CaseFileController } from './case-files/file.controller.ts';
import { VerifyPages } from './case-files/verify.controller.ts';
import { CaseFileWriter } from './case-files/writer.service.ts';
import {
  CasePages,
  correctionForm,
  remedyClosingForm,
  stepAsideForm,
  withdrawalForm,
} from './cases/cases.controller.ts';
import { CaseOutlooks } from './cases/outlook.service.ts';
import { KeyPages } from './proofs/key.controller.ts';
import { ComparePages } from './record/compare.controller.ts';
import { Histories } from './record/histories.ts';
import { RecordPages } from './record/record.controller.ts';

export const historyPages = {
  controllers: [
    VerifyPages,
    CaseFileController,
    CasePages,
    correctionForm,
    remedyClosingForm,
    stepAsideForm,
    withdrawalForm,
    KeyPages,
    RecordPages,
    ComparePages,
  ],
  providers: [CaseFileWriter, CaseOutlooks, Histories],
};
