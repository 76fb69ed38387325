import { Module } from '@nestjs/common';
import { featureModule, Inquiries, Secrets } from '#http';
import { SYSTEM_ACTOR } from '#kernel';
import { registerRegistry } from './index.ts';
import { Namesakes } from './namesakes.ts';
import { RegisterImports } from './register-imports.service.ts';
import { RegisterController } from './register.controller.ts';
import * as handlers from './register.handlers.ts';
import { REGISTER_KEY } from './register.ts';
import { stagedPersonsInquiry } from './staged-persons.ts';

/** Creates the one index of names that all routes share. */
const createNamesakes = (secrets: Secrets, inquiries: Inquiries): Namesakes =>
  new Namesakes(
    (sealed) => secrets.open(sealed),
    () => secrets.key(REGISTER_KEY),
    (asked, asOf) => inquiries.answer(stagedPersonsInquiry, asked, { by: SYSTEM_ACTOR, asOf }),
  );

@Module(
  featureModule({
    registry: registerRegistry,
    handlers: [handlers],
    controllers: [RegisterController],
    providers: [{ provide: Namesakes, inject: [Secrets, Inquiries], useFactory: createNamesakes }, RegisterImports],
  }),
)
export class RegisterModule {}
