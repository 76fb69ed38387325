// History: what happened, and how to prove it.
import { Module } from '@nestjs/common';
import { CaseFilesModule } from './case-files/case-files.module.ts';
import { CasesModule } from './cases/cases.module.ts';
import { FiltersModule } from './filters/filters.module.ts';
import { ProofsModule } from './proofs/proofs.module.ts';
import { RecordModule } from './record/record.module.ts';

const features = [CaseFilesModule, CasesModule, FiltersModule, ProofsModule, RecordModule];

@Module({ imports: features, exports: features })
export class HistoryModule {}
