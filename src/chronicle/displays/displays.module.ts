import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { EmbedPages } from '#web/pages/chronicle/displays/embeds.controller.ts';

// The wall shares its path with Today, whose controller shows it.
@Module(featureModule({ pages: [EmbedPages] }))
export class DisplaysModule {}
