// Community: who belongs, and under which rules.
import { Module } from '@nestjs/common';
import { AccessKeysModule } from './access-keys/access-keys.module.ts';
import { CharterModule } from './charter/charter.module.ts';
import { DirectoryModule } from './directory/directory.module.ts';
import { EvidenceModule } from './evidence/evidence.module.ts';
import { FoundingModule } from './founding/founding.module.ts';
import { MembershipModule } from './membership/membership.module.ts';
import { PartiesModule } from './parties/parties.module.ts';
import { PeopleModule } from './people/people.module.ts';
import { PhonesModule } from './phones/phones.module.ts';
import { RegisterModule } from './register/register.module.ts';
import { RestoresModule } from './restores/restores.module.ts';

const features = [
  AccessKeysModule,
  CharterModule,
  DirectoryModule,
  EvidenceModule,
  FoundingModule,
  MembershipModule,
  PartiesModule,
  PeopleModule,
  PhonesModule,
  RegisterModule,
  RestoresModule,
];

@Module({ imports: features, exports: features })
export class CommunityModule {}
