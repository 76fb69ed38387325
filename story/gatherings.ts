// The Post-Consumer Carnival under blockade, and the repair fair that is still to come.
import { MEMBERS } from './cast.ts';
import type { Json, Script } from './script.ts';

const FIRST_DAY = 14;
const LAST_DAY = 20;

const item = (day: string, from: string, to: string, title: string, where: string) => ({
  title,
  where,
  startsAt: `${day}T${from}:00Z`,
  endsAt: `${day}T${to}:00Z`,
});

const carnivalProgramme = (): Json[] =>
  Array.from({ length: LAST_DAY - FIRST_DAY + 1 }, (_, n) => `2147-09-${FIRST_DAY + n}`).flatMap((day) => [
    item(day, '10:00', '14:00', 'Bring something to repair', 'By the basins'),
    item(day, '14:00', '18:00', 'Grow your own mycelium board', 'The mycelium tent'),
    item(day, '18:00', '22:00', 'Supper for four hundred', 'Under the glass roof'),
  ]);

/** Zara calls for hands, and saves the call's id and code under its name. */
function callForHands(s: Script, name: string, gathering: string, appeal: Readonly<Record<string, Json>>): string {
  const body = { occasion: 'gathering', subject: `{${gathering}}`, ...appeal };
  s.send('zara', 'POST /calls-for-help', body, { save: { [name]: 'id' } });
  s.send('zara', `GET /calls-for-help/{${name}}`, undefined, { save: { [`${name}-code`]: 'code' } });
  return `/help/{${name}}/{${name}-code}`;
}

export function planCarnival(s: Script): void {
  const where = 'The Biovivarium';
  const endsAt = '2147-09-20T22:00:00Z';
  s.send(
    'zara',
    'POST /gatherings',
    {
      title: 'Post-Consumer Carnival',
      description: 'Seven days of mending, growing and eating together. Everybody is welcome. Nothing is for sale.',
      where,
      site: '{biovivarium}',
      startsAt: '2147-09-14T10:00:00Z',
      endsAt,
      programme: carnivalProgramme(),
    },
    {
      save: { carnival: 'id' },
      tell: 'Barges or not, Zara publishes the programme of the Carnival, and asks for cooks.',
    },
  );
  const needs = [{ kind: 'hands', what: 'Cooks', amount: 6 }];
  const link = callForHands(s, 'cooks', 'carnival', { title: 'Cook for four hundred', where, until: endsAt, needs });
  const pledge = { need: 1, amount: 6, dueAt: '2147-09-14T11:00:00Z', name: 'The soup kitchen upriver' };
  s.send(undefined, `POST ${link}/pledges`, pledge, { save: { 'soup-kitchen': 'id' } });
}

/** What happens on the morning of a day in September. */
export function carnivalMorning(s: Script, day: number): void {
  if (day === FIRST_DAY) s.send('zara', 'POST /calls-for-help/{cooks}/pledges/{soup-kitchen}/arrival', {});
  if (day === 16)
    s.send(
      'zara',
      'POST /gatherings/{carnival}/announcements',
      { text: 'The Quay Gate is blocked. Come in by the Dyke Gate: six minutes on foot, along the water.' },
      {
        save: { 'quay-blocked': 'id' },
        tell: '16 September. The barges block the Quay Gate. The Carnival’s page sends its guests to the Dyke Gate.',
      },
    );
  if (day === 19) s.send('zara', 'DELETE /gatherings/{carnival}/announcements/{quay-blocked}');
}

export function repairFair(s: Script): void {
  const day = '2148-01-29';
  const where = 'Hall of the Biolooms';
  const startsAt = `${day}T10:00:00Z`;
  const endsAt = `${day}T16:00:00Z`;
  s.send(
    'zara',
    'POST /gatherings',
    {
      title: 'Winter repair fair',
      description: 'Bring one broken thing, and stay while it is mended. It costs nothing.',
      where,
      site: '{biolooms}',
      startsAt,
      endsAt,
      programme: [
        item(day, '10:00', '12:30', 'Lamps, kettles and radios', 'The long bench'),
        item(day, '12:30', '13:30', 'Soup', 'By the stove'),
        item(day, '13:30', '16:00', 'Darning with biosilk', 'Between the looms'),
      ],
    },
    { save: { 'repair-fair': 'id' } },
  );
  const needs = [
    { kind: 'hands', what: 'Repairers', amount: 8 },
    { kind: 'things', what: 'Soldering irons', amount: 4 },
  ];
  const link = callForHands(s, 'menders', 'repair-fair', {
    title: 'Help at the repair fair',
    where,
    until: endsAt,
    needs,
  });
  s.send(MEMBERS[48]?.name, `POST ${link}/pledges`, { need: 1, amount: 3, dueAt: startsAt });
  s.send(undefined, `POST ${link}/pledges`, { need: 2, amount: 4, dueAt: startsAt, name: 'The radio club' });
}
