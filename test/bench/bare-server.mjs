// The floor of the benchmarks of votes and handovers: bare Nest + Fastify routes with the product's token check and body classes that do nothing.
// Plain JavaScript, so that it runs as it is; decorators are applied by hand. Prints its port.
import 'reflect-metadata';
import { Controller, HttpCode, Module, Post, Put } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { readConfig } from '../../dist/app/config.js';
import { AcceptOffer, OfferCustody } from '../../dist/custody/lots/lot.commands.js';
import { CastBallot } from '../../dist/governance/voting/ballot.commands.js';
import { Command } from '../../dist/engine/http/index.js';
import { SigningIssuer } from '../../dist/engine/http/signing/index.js';
import { TokenVerifier } from '../../dist/engine/http/opening/index.js';
import { systemClock } from '../../dist/engine/kernel/index.js';
import { openSecretsDirectory } from '../../dist/engine/runtime/index.js';

const config = readConfig(['--data', process.argv[2]], {});
const issuer = new SigningIssuer(
  openSecretsDirectory(config.secrets, { create: false }),
  config.namespace,
  config.audience,
);
const tokens = TokenVerifier.local(issuer, config.audience, systemClock);

class BallotController {
  cast(command) {
    return { proposal: command.proposal, choice: command.choice };
  }
}
Command(CastBallot)(BallotController.prototype, 'cast', 0);
Put(':proposal/ballot')(
  BallotController.prototype,
  'cast',
  Object.getOwnPropertyDescriptor(BallotController.prototype, 'cast'),
);
Controller('proposals')(BallotController);

class LotController {
  offer({ lot }) {
    return { lot };
  }

  accept({ lot }) {
    return { lot };
  }
}
for (const [method, command, path] of [
  ['offer', OfferCustody, ':lot/offers'],
  ['accept', AcceptOffer, ':lot/offers/:transfer/acceptance'],
]) {
  Command(command)(LotController.prototype, method, 0);
  for (const decorate of [Post(path), HttpCode(200)])
    decorate(LotController.prototype, method, Object.getOwnPropertyDescriptor(LotController.prototype, method));
}
Controller('lots')(LotController);

class BareModule {}
Module({ controllers: [BallotController, LotController] })(BareModule);

const guard = {
  canActivate(context) {
    const { authorization = '' } = context.switchToHttp().getRequest().headers;
    const identity = tokens.identify(authorization.slice('Bearer '.length));
    return identity instanceof Promise ? identity.then(() => true) : true;
  },
};

const app = await NestFactory.create(BareModule, new FastifyAdapter({ logger: false }), { logger: false });
app.useGlobalGuards(guard);
await app.listen(0, '127.0.0.1');
process.on('SIGTERM', () => process.exit(0));
console.log(String(app.getHttpServer().address().port));
