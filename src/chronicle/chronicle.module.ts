// Chronicle: what the community shows and tells.
import { Module } from '@nestjs/common';
import { AdoptionModule } from './adoption/adoption.module.ts';
import { DashboardsModule } from './dashboards/dashboards.module.ts';
import { DocumentariesModule } from './documentaries/documentaries.module.ts';
import { LiveModule } from './live/live.module.ts';
import { MediaModule } from './media/media.module.ts';
import { NeighboursModule } from './neighbours/neighbours.module.ts';
import { StoriesModule } from './stories/stories.module.ts';

const features = [
  AdoptionModule,
  DashboardsModule,
  DocumentariesModule,
  LiveModule,
  MediaModule,
  NeighboursModule,
  StoriesModule,
];

@Module({ imports: features, exports: features })
export class ChronicleModule {}
