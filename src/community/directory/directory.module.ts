import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import { directoryRegistry } from './index.ts';
import { Names } from './names.service.ts';

@Global()
@Module(
  featureModule({
    registry: directoryRegistry,
    providers: [Names],
  }),
)
export class DirectoryModule {}
