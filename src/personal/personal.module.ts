// Personal: what concerns one person.
import { Module } from '@nestjs/common';
import { AlertsModule } from './alerts/alerts.module.ts';
import { ErasureModule } from './erasure/erasure.module.ts';
import { LeaversModule } from './leavers/leavers.module.ts';
import { MyPageModule } from './my-page/my-page.module.ts';
import { NoticesModule } from './notices/notices.module.ts';

const features = [AlertsModule, ErasureModule, LeaversModule, MyPageModule, NoticesModule];

@Module({ imports: features, exports: features })
export class PersonalModule {}
