// On a shared phone, a refusal that a PIN would lift leads to the names or to the PIN.
import type { FastifyRequest } from 'fastify';
import { authorOf, type LogReader } from '#http';
import { commandIdOfRequest, type Rejection } from '#kernel';
import { priorOutcomeOf } from '#runtime';
import type { Shown } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { safeRedirectPath } from '../people/account.ts';
import { describeNamesPage } from './names.page.tsx';
import { describeStoppedFormPage, formPageOf } from './pin.page.tsx';

const ASK_FOR_PIN = ['PhoneLocked', 'PinRequired', 'WrongPin'];

export function describePhoneRefusal(
  visit: Visit,
  request: FastifyRequest,
  { name, status }: Rejection,
  log: LogReader,
): Shown | undefined {
  const { phone, community } = visit;
  // Without its views, a visit knows no names.
  if (!phone || !community) return undefined;
  const user = phone.users.findLast(({ person }) => person === authorOf(request)) ?? phone.active;
  if (user && ASK_FOR_PIN.includes(name)) {
    const commandId = commandIdOfRequest(user.person, visit.submittedField('idempotency-key') ?? '');
    return describeStoppedFormPage(visit, user, request, priorOutcomeOf(log.findCommand(commandId)).inEffect);
  }
  if (phone.active) return undefined;
  if (request.method === 'GET' && [401, 403, 404].includes(status))
    return describeNamesPage(visit, phone, safeRedirectPath(request.url));
  return name === 'TokenRequired'
    ? describeNamesPage(visit, phone, formPageOf(request), visit.words.phone.notSent)
    : undefined;
}
