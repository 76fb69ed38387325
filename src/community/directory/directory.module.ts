import { Module } from '@nestjs/common';
import { featureModule, Secrets } from '#http';

import { directoryRegistry } from './index.ts';
import { NameIndex } from './name-index.service.ts';
import { Names } from './names.service.ts';

const createNameIndex = (secrets: Secrets) => new NameIndex((sealed) => secrets.open(sealed));

@Module(
  featureModule({
    registry: directoryRegistry,
    providers: [Names, { provide: NameIndex, inject: [Secrets], useFactory: createNameIndex }],
  }),
)
export class DirectoryModule {}
