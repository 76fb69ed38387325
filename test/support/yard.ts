// A town with a yard, over HTTP: two keepers, a member, a facility, an outside party and a place.
import { randomUUID } from 'node:crypto';
import { communityView } from '#community';
import { Commons } from '../journeys/people.ts';
import { call, done, type CallOptions, type Reply } from './town.ts';

export interface Somebody {
  readonly id: string;
  readonly token: string | undefined;
}

export type Yard = Awaited<ReturnType<typeof openYard>>;

export const kg = (amount: number | string) => ({ amount: String(amount), unit: 'KGM' as const });

/** Its clock is simulated: `commons.place.passes` moves it, and `commons.enacts` puts a protocol in force. */
export async function openYard(options: Parameters<typeof Commons.found>[0] = {}) {
  const argv = ['--private-neighbours', '127.0.0.1', ...(options.argv ?? [])];
  const rules = { holds: true, publicity: { totals: true, names: true, pictures: true }, ...options.rules };
  const commons = await Commons.found({ ...options, argv, rules });
  const {
    town,
    zara,
    community,
    place: { service },
  } = commons;
  const [kim, lee, mara] = [
    await commons.member('Kim', ['keeper']),
    await commons.member('Lee', ['keeper']),
    await commons.member('Mara'),
  ];
  const [meridian, loom] = [await town.party('external', 'Meridian'), await town.party('facility', 'Loom')];
  const rana = await commons.representative(meridian, 'Rana');
  // Kim acts for the facility, too.
  const { body: seat } = await zara.posts(`/parties/${loom}/invitations`, {
    scope: ['requests', 'transfers'],
    until: commons.place.in({ days: 300 }),
  });
  await kim.accepts(seat.invitation, seat.code, 'Kim');

  /** Waits until pages show all that has happened: they are as of this view's position. */
  const shown = () => {
    const { views, log } = service.service.stores;
    return views.read(communityView, { waitFor: log.head().position });
  };

  /** A request is `METHOD /path`. */
  const by =
    (send: typeof call) =>
    ({ token }: Somebody, request: string, body?: unknown, more: CallOptions = {}): Promise<Reply> => {
      const [method = '', path = ''] = request.split(' ');
      return send(service.url, method, path, { token, body, ...more });
    };
  const [tries, does] = [by(call), by((...request) => done(...request).finally(shown))];
  /** Gives the id of what the request made. */
  const makes = async (...request: Parameters<typeof does>) => (await does(...request)).body['id'] as string;

  return {
    commons,
    service,
    community,
    zara,
    kim,
    lee,
    mara,
    meridian,
    rana,
    loom,
    tries,
    does,
    makes,
    shown,
    place: await makes(kim, 'POST /places', { name: 'East yard', party: community }),

    /** Once everything that is owed has been done, and the views show it. */
    async reads<T = Reply['body']>(who: Somebody, path: string): Promise<T> {
      const position = await commons.place.passes({});
      return (await does(who, `GET ${path}${path.includes('?') ? '&' : '?'}waitFor=${position}`)).body as T;
    },

    /** A material that no other test uses. Gives its code. */
    async material(name = 'Glass'): Promise<string> {
      const material = `m-${randomUUID().slice(0, 8)}`;
      await does(kim, 'POST /materials', { material, name, productClass: 'reclaimed' });
      return material;
    },

    /** So many kilograms of the community's, which Kim registers. */
    lot: (material: string, amount: number | string, more: object = {}) =>
      makes(kim, 'POST /lots', {
        material,
        quantity: kg(amount),
        method: 'weighed',
        owner: community,
        custodian: community,
        location: 'East yard',
        provenance: 'Door to door',
        model: 'segregated',
        ...more,
      }),

    close: () => commons.close(),
  };
}
