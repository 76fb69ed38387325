// Routes for a person's push subscriptions and for the delivery status of alerts.
import { Controller, Delete, Get, Post, Put, Req } from '@nestjs/common';
import { IsUUID } from 'class-validator';
import type { FastifyRequest } from 'fastify';
import type { Somebody } from '#community';
import {
  Acting,
  answer,
  Answers,
  callerOf,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  ForRoles,
  Listing,
  Paging,
  PathId,
  Reading,
  Rejects,
  Secrets,
  Viewing,
  Views,
} from '#http';
import { toListOptions } from '#runtime';
import { Doc, Optional } from '#validation';
import { pushDevicesOf, countAlertReach, listUndeliveredAlerts } from './alerts.queries.ts';
import { myPush, reach, undeliveredAlert } from './alerts.schemas.ts';
import { alertsView } from './alerts.view.ts';
import { RenewPush, SwitchPushOff, SwitchPushOn } from './subscription.commands.ts';
import { publicPushKey, PUSH_KEY } from './dispatch/index.ts';

const SUBJECT = 'Id of an incident, a call for help, an emergency meeting or a proposal.';

class UndeliveredListing extends Paging {
  @Doc('Only alerts about the incident, call for help, gathering, meeting or proposal with this id.')
  @Optional()
  @IsUUID()
  readonly subject?: string;
}

@Controller()
export class AlertsController {
  constructor(
    private readonly commands: Commands,
    private readonly secrets: Secrets,
    private readonly views: Views,
  ) {}

  @Get('my-page/push')
  @ForLinkedPersons()
  @Describes(
    'List your push subscriptions, with the key to subscribe with',
    'Endpoints and their keys are never shown.',
  )
  @Answers('PushSettings', myPush)
  async mine(@Reading() at: Reading, @Viewing() { person }: Somebody, @Req() request: FastifyRequest) {
    const { position, tables } = await this.views.read(alertsView, at);
    const subscriptions = pushDevicesOf(tables, person).map((one) => ({
      subscription: one.subscription,
      signIn: one.signIn ?? null,
      at: one.at,
    }));
    const signIn = callerOf(request).signIn ?? null;
    return answer(position, { publicKey: publicPushKey(this.secrets.key(PUSH_KEY)), signIn, subscriptions });
  }

  @Post('my-page/push')
  @ForLinkedPersons()
  @Describes(
    'Switch push alerts on for a device',
    'Members get Web Push messages for alarms at places they look after, calls for help, emergency meetings, closing votes they have not voted in, and loans that they have to give back.',
  )
  @Creates()
  @Rejects('TooManyAlertDevices', 'AlertsForOwnerOnly', 'NotSignedIn')
  switchOn(@Command(SwitchPushOn) command: SwitchPushOn, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('my-page/push')
  @ForLinkedPersons()
  @Describes(
    'Renew a push subscription that the browser has changed',
    'It works even after the push service has reported the old one gone, but not if you switched alerts off.',
  )
  @Creates()
  @Rejects('AlertsAlreadyOff', 'TooManyAlertDevices', 'NotSignedIn')
  renew(@Command(RenewPush) command: RenewPush, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete('my-page/push/:subscription')
  @ForLinkedPersons()
  @Describes('Switch push alerts off for a device')
  @Rejects('AlertsAlreadyOff')
  switchOff(@Command(SwitchPushOff) command: SwitchPushOff, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('alerts')
  @ForRoles('member', 'auditor')
  @Describes(
    'List alerts that were not delivered',
    'Newest first. An alert is removed from the list if a retry delivers it.',
  )
  @Answers('UndeliveredAlert', undeliveredAlert, 'page')
  async list(@Reading() at: Reading, @Listing(UndeliveredListing) asked: UndeliveredListing) {
    const { position, tables } = await this.views.read(alertsView, at);
    return answer(position, listUndeliveredAlerts(tables, toListOptions(asked)));
  }

  @Get('alerts/reach/:subject')
  @ForRoles('member', 'auditor')
  @Describes('Count the people and webhooks that were alerted about something')
  @Answers('AlertReach', reach)
  async reach(@Reading() at: Reading, @PathId('subject', SUBJECT) subject: string) {
    const { position, tables } = await this.views.read(alertsView, at);
    return answer(position, countAlertReach(tables, subject));
  }
}
