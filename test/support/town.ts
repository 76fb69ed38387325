// A town for scenarios: a community in force with its founders, members and an outside party, each with a token of their own, over HTTP.
import { randomUUID } from 'node:crypto';
import type { Office } from '#community';
import type { TestService } from './service.ts';

export interface Reply {
  readonly status: number;
  readonly headers: Headers;
  readonly body: Record<string, unknown>;
}

/** An acknowledgement's facts that scenarios use. */
export const positionOf = ({ body }: Reply): number => body['position'] as number;
/** A path read when the view shows what was answered: views follow the log within milliseconds, not in the same moment. */
export const showing = (path: string, replies: readonly Reply[]): string =>
  `${path}${path.includes('?') ? '&' : '?'}waitFor=${Math.max(...replies.map(positionOf))}`;
export const dataOf = (reply: Reply): Record<string, unknown> =>
  (reply.body['events'] as { data: Record<string, unknown> }[])[0]?.data ?? {};

export interface CallOptions {
  readonly token?: string | undefined;
  readonly body?: unknown;
  /** Default: a new one for everything but GET. */
  readonly key?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

const JUDGING = /^\/proposals\/[^/]+\/(admission|inadmissibility|sponsorship|freeze)$/;

/** A body as it is sent: who judges a text means the first, unless it is said otherwise. */
export const meant = <B>(path: string, body: B): B => (JUDGING.test(path) ? { textRevision: 1, ...body } : body);

/** By URL of a service in this process: waits until its views show all that has happened. */
export const catchingUp = new Map<string, () => Promise<unknown>>();

/** One request; never throws on an answer. A read of a service in this process sees what was written before it. */
export async function call(
  url: string,
  method: string,
  path: string,
  { token, body: said, key, headers }: CallOptions = {},
): Promise<Reply> {
  const body = ['POST', 'PUT'].includes(method) ? meant(path, said) : said;
  if (method === 'GET') await catchingUp.get(url)?.();
  const response = await fetch(url + path, {
    method,
    headers: {
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
      ...(method === 'GET' ? {} : { 'idempotency-key': key ?? randomUUID() }),
      ...(body === undefined ? {} : { 'content-type': 'application/json' }),
      ...headers,
    },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
  const text = await response.text();
  const isJson = response.headers.get('content-type')?.includes('json') ?? false;
  return {
    status: response.status,
    headers: response.headers,
    body: isJson ? (JSON.parse(text) as Record<string, unknown>) : { text },
  };
}

/** As `call`, but the answer must be a success. */
export async function done(url: string, method: string, path: string, options: CallOptions = {}): Promise<Reply> {
  const reply = await call(url, method, path, options);
  if (reply.status >= 300) throw new Error(`${method} ${path}: ${reply.status} ${JSON.stringify(reply.body)}`);
  return reply;
}

export interface Townsperson {
  readonly person: string;
  readonly token: string;
}

/** Times of a town whose votes can be told within a test. */
export const QUICK_RULES = { sponsors: 2, reading: { seconds: 0 }, voting: { seconds: 1 } };

/** Accepts an invitation under a new identity. */
export async function join(
  url: string,
  { invitation, code }: { readonly invitation: string; readonly code: string },
  name: string,
): Promise<Townsperson> {
  const { body } = await done(url, 'POST', `/invitations/${invitation}/acceptance`, { body: { code, name } });
  return { person: body['person'] as string, token: body['token'] as string };
}

type Invitation = { readonly invitation: string; readonly code: string };

type Caller = Pick<Townsperson, 'token'>;

/** Last position of the log, as the service says. */
async function headOf(url: string): Promise<number> {
  return ((await call(url, 'GET', '/health/ready')).body as { checks: { log: { position: number } } }).checks.log
    .position;
}

/** The revision that the charter has now: what a text is written from. */
export const charterNow = async (url: string): Promise<number> =>
  (await done(url, 'GET', `/community?waitFor=${await headOf(url)}`)).body['charterRevision'] as number;

/** Drafted and submitted by one, admitted and frozen by another. @returns ProposalId */
async function frozen(
  url: string,
  proposer: Caller,
  steward: Caller,
  draft: object,
  closesAt?: string,
): Promise<string> {
  const proposal = dataOf(
    await done(url, 'POST', '/proposals', {
      token: proposer.token,
      body: { prose: 'As told.', writtenAgainst: await charterNow(url), ...draft },
    }),
  )['proposal'] as string;
  await done(url, 'POST', `/proposals/${proposal}/submission`, { token: proposer.token });
  await done(url, 'POST', `/proposals/${proposal}/admission`, { token: steward.token });
  await done(url, 'POST', `/proposals/${proposal}/freeze`, {
    token: steward.token,
    body: closesAt === undefined ? undefined : { closesAt },
  });
  return proposal;
}

/** Who is to hold which role: PersonIds. */
export type Offices = Readonly<Partial<Record<Office, readonly string[]>>>;

/**
 * Roles are given by vote: the founders hold one on each person and role, all of them together. Best while few others are members, for the quorum.
 * @param passes lets some time pass, less than a vote is open
 */
export async function elect(
  url: string,
  founders: readonly [Caller, Caller, Caller],
  offices: Offices,
  passes: () => Promise<unknown>,
): Promise<void> {
  const [zara, oren] = founders;
  const proposals: string[] = [];
  for (const [role, persons = []] of Object.entries(offices)) {
    for (const person of persons)
      proposals.push(
        await frozen(url, oren, zara, { title: `A new ${role}`, measure: { kind: 'grant-role', person, role } }),
      );
  }
  const reach = async (wanted: string): Promise<void> => {
    for (const proposal of proposals) {
      for (;;) {
        const { state } = (await done(url, 'GET', `/proposals/${proposal}?waitFor=${await headOf(url)}`)).body;
        if (state === wanted) break;
        if (state === 'failed') throw new Error('the founders are too few to give a role');
        await passes();
      }
    }
  };
  await reach('voting');
  await Promise.all(
    proposals.flatMap((proposal) =>
      founders.map(({ token }) =>
        done(url, 'PUT', `/proposals/${proposal}/ballot`, { token, body: { choice: 'yes' } }),
      ),
    ),
  );
  await reach('enacted');
}

/** A community in force with three founders, who are its stewards. */
export class Town {
  readonly url: string;
  readonly zara: Townsperson;
  readonly oren: Townsperson;
  readonly iva: Townsperson;
  /** The community's own PartyId. */
  readonly community: string;

  private constructor(
    url: string,
    community: string,
    [zara, oren, iva]: readonly [Townsperson, Townsperson, Townsperson],
  ) {
    this.url = url;
    this.community = community;
    this.zara = zara;
    this.oren = oren;
    this.iva = iva;
  }

  static async found(service: Pick<TestService, 'url' | 'founderToken'>, rules: object = QUICK_RULES): Promise<Town> {
    const { url } = service;
    const token = await service.founderToken();
    const founding = await done(url, 'POST', '/community', {
      token,
      body: {
        name: 'Rivermouth',
        timeZone: 'Europe/Lisbon',
        language: 'en',
        charterText: 'What we reclaim is ours.',
        founderName: 'Zara',
        founders: 3,
        rules,
      },
    });
    const first = dataOf(founding) as { community: string; firstFounder: string };
    const [oren, iva] = await Promise.all(
      (founding.body['invitations'] as Invitation[]).map((one, n) => join(url, one, ['Oren', 'Iva'][n] ?? '')),
    );
    const founders = [{ person: first.firstFounder, token }, oren, iva] as [Townsperson, Townsperson, Townsperson];
    for (const founder of founders) await done(url, 'POST', '/charter/acceptance', { token: founder.token });
    return new Town(url, first.community, founders);
  }

  /** The same town, where its service listens elsewhere now. */
  at(url: string): Town {
    return new Town(url, this.community, [this.zara, this.oren, this.iva]);
  }

  /** Invites, links and admits. */
  async member(name: string, roles: readonly 'keeper'[] = []): Promise<Townsperson> {
    const { body } = await done(this.url, 'POST', '/invitations', { token: this.zara.token });
    const person = await join(this.url, body as unknown as Invitation, name);
    await done(this.url, 'POST', `/members/${person.person}/admission`, { token: this.zara.token, body: { roles } });
    return person;
  }

  /** Gives the other roles, as `elect` does. */
  elects(offices: Offices, passes: () => Promise<unknown>): Promise<void> {
    return elect(this.url, [this.zara, this.oren, this.iva], offices, passes);
  }

  async party(kind: 'external' | 'facility' | 'carrier', name: string): Promise<string> {
    return dataOf(await done(this.url, 'POST', '/parties', { token: this.zara.token, body: { kind, name } }))[
      'party'
    ] as string;
  }

  async representative(party: string, name: string): Promise<Townsperson> {
    const until = new Date(Date.now() + 86_400_000).toISOString();
    const { body } = await done(this.url, 'POST', `/parties/${party}/invitations`, {
      token: this.zara.token,
      body: { scope: ['requests', 'transfers'], until },
    });
    return join(this.url, body as unknown as Invitation, name);
  }

  async material(material: string): Promise<void> {
    await done(this.url, 'POST', '/materials', {
      token: this.zara.token,
      body: { material, name: material, productClass: 'reclaimed' },
    });
  }

  /** A lot of the community's in somebody's hands. */
  async lot(material: string, keeper: Townsperson, amount = '100'): Promise<string> {
    const reply = await done(this.url, 'POST', '/lots', {
      token: keeper.token,
      body: {
        material,
        quantity: { amount, unit: 'KGM' },
        method: 'weighed',
        owner: keeper.person,
        custodian: keeper.person,
        location: 'yard',
        provenance: 'collected',
        model: 'segregated',
      },
    });
    return dataOf(reply)['lot'] as string;
  }

  /** Drafts, submits, admits and freezes; gives the ProposalId. The vote opens by itself, and closes when the charter says, unless `closesAt` does. */
  proposal(protocol: string, clauses: readonly object[], closesAt?: string, title = protocol): Promise<string> {
    return frozen(
      this.url,
      this.oren,
      this.zara,
      { title, measure: { kind: 'adopt-protocol', protocol, clauses } },
      closesAt,
    );
  }

  /** Waits until a read shows what is asked for. */
  async until(
    path: string,
    token: string | undefined,
    holds: (body: Record<string, unknown>) => boolean,
    patience = 60_000,
  ): Promise<Reply> {
    for (const end = performance.now() + patience; ;) {
      const reply = await call(this.url, 'GET', path, { token });
      if (reply.status === 200 && holds(reply.body)) return reply;
      if (performance.now() > end)
        throw new Error(`${path} did not come to it: ${JSON.stringify(reply.body).slice(0, 500)}`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }
}
