import { Module } from '@nestjs/common';
import { APP_GUARD, APP_INTERCEPTOR } from '@nestjs/core';
import { BiolithicModule } from 'biolithic';
import { BiolithicWebModule } from 'biolithic/web';
import { GateKeyGuard } from './gate-key.guard.js';
import { GateController } from './gate.controller.js';
import { GateSagas } from './gate.sagas.js';
import { Gate } from './gate.service.js';
import { TimingInterceptor } from './timing.interceptor.js';
import { WarnTheGate } from './warn-the-gate.handler.js';

@Module({
  imports: [BiolithicModule.forRoot({ data: './data' }), BiolithicWebModule],
  controllers: [GateController],
  providers: [
    Gate,
    WarnTheGate,
    GateSagas,
    { provide: APP_GUARD, useClass: GateKeyGuard },
    { provide: APP_INTERCEPTOR, useClass: TimingInterceptor },
  ],
})
export class AppModule {}
