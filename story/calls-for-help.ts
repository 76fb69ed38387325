// The call for help at the bioreactor: members and neighbours without an account bring ice and hands.
import { actsFor, MEMBERS } from './cast.ts';
import type { Script } from './script.ts';

const ICE = 1;
const WELDERS = 2;
const CARRIERS = 3;
const ORGANISER = actsFor('bioreactor-three');
const LINK = '/help/{ice-call}/{ice-code}';

const inHours = (s: Script, hours: number): string => new Date(Date.parse(s.instant) + hours * 3_600_000).toISOString();

/** Needs `{reactor-incident}` to be open. It takes two hours. */
export function callForHelp(s: Script): void {
  const pledge = (id: string, who: { member?: number; name?: string }, need: number, amount: number): void =>
    s.send(
      who.member === undefined ? undefined : MEMBERS[who.member]?.name,
      `POST ${LINK}/pledges`,
      { need, amount, dueAt: inHours(s, 0.75), ...(who.name === undefined ? {} : { name: who.name }) },
      { save: { [id]: 'id' } },
    );
  const arrives = (id: string): void =>
    s.send(ORGANISER, `POST /calls-for-help/{ice-call}/pledges/{${id}}/arrival`, {});

  s.send(
    ORGANISER,
    'POST /calls-for-help',
    {
      occasion: 'incident',
      subject: '{reactor-incident}',
      title: 'Bring ice, and somebody who can weld',
      message: 'The starter culture is still alive, but only while we keep it cold.',
      where: 'Bioreactor Three, side door by the water',
      until: '2147-08-12T18:40:00Z',
      needs: [
        { kind: 'things', what: 'Ice', amount: 600, unit: 'kg' },
        { kind: 'hands', what: 'Welders', amount: 1 },
        { kind: 'hands', what: 'People to carry ice', amount: 12 },
      ],
    },
    { save: { 'ice-call': 'id' } },
  );
  s.send(ORGANISER, 'GET /calls-for-help/{ice-call}', undefined, { save: { 'ice-code': 'code' } });
  s.pass(0.25);
  pledge('market-ice', { name: 'The fish market' }, ICE, 400);
  pledge('ferry-ice', { name: 'Bo, from the ferry' }, ICE, 200);
  pledge('welder', { member: 48 }, WELDERS, 1);
  pledge('weavers', { member: 30 }, CARRIERS, 12);
  s.pass(0.5);
  for (const id of ['market-ice', 'welder', 'weavers']) arrives(id);
  s.pass(0.5);
  s.send(undefined, `GET ${LINK}`, undefined, {
    answer: { state: 'open' },
    tell: 'A call for help goes round the estuary. The fish market brings 400 kg of ice. The ferry is late, so 200 kg are missing again.',
  });
  pledge('dairy-ice', { name: 'The dairy' }, ICE, 200);
  s.pass(0.75);
  arrives('dairy-ice');
  s.send(undefined, `GET ${LINK}`, undefined, {
    answer: { state: 'enough' },
    tell: 'The dairy makes up for it, and the page says that there is enough.',
  });
  s.send(ORGANISER, 'POST /calls-for-help/{ice-call}/end');
}
