// While the clock is in doubt, reads stop too: expired tokens would work again, and phones would take over its date.
import type { FastifyInstance, FastifyRequest } from 'fastify';
import type { ClockDoubt, ClockWatch } from '#runtime';

export const CONFIRM_DATE_PATH = '/confirm-date';

const ALWAYS_OPEN = /^\/(health\/|assets\/|metrics$)/;

/** Only then may a steward confirm it. An earlier date would revive sign-ins and terms of office that have ended. */
export const isLaterDate = ({ now, lastRan }: ClockDoubt): boolean => now > lastRan;

export function refuseWhileClockIsInDoubt(server: FastifyInstance, watch: ClockWatch): void {
  const check = ({ method, routeOptions: { url = '' } }: FastifyRequest, doubt: ClockDoubt): void => {
    const isConfirmation = method === 'POST' && url === CONFIRM_DATE_PATH && isLaterDate(doubt);
    if (!ALWAYS_OPEN.test(url) && !isConfirmation) watch.assertTrusted();
  };
  // A form is read first, so that its refusal can keep what was typed.
  const isForm = ({ method, headers }: FastifyRequest): boolean =>
    method === 'POST' && (headers['content-type']?.startsWith('application/x-www-form-urlencoded') ?? false);
  server.addHook('onRequest', (request, _reply, done) => {
    const doubt = watch.doubt();
    if (doubt && !isForm(request)) check(request, doubt);
    done();
  });
  // A slow request may also have begun before the clock jumped.
  server.addHook('preValidation', (request, _reply, done) => {
    const doubt = watch.doubt();
    if (doubt) check(request, doubt);
    done();
  });
}

/** The date can be confirmed meanwhile, because the work that requests wait for may need the clock. */
export function holdRequests(server: FastifyInstance, until: Promise<void>): void {
  server.addHook('preValidation', async ({ routeOptions: { url = '' } }) => {
    if (!ALWAYS_OPEN.test(url) && url !== CONFIRM_DATE_PATH) await until;
  });
}
