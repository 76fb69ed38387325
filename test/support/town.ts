// The town that tests act in, over HTTP. `town-builders.ts` opens one on a service of its own.
import type { Office } from '#community';
import { after, instantOf, type Duration } from '#kernel';
import { PATIENCE } from './patience.ts';
import { Person, told, type Somebody, type Townsperson } from './person.ts';
import { call, charterNow, dataOf, done, headOf, type CallOptions, type Reply } from './requests.ts';
import type { ServiceHere, TestService } from './service.ts';
import type { SimulatedService } from './simulated-service.ts';

/** Rules under which a vote ends within a test, by the real clock. */
export const QUICK_RULES = { sponsors: 2, reading: { seconds: 0 }, voting: { seconds: 1 } };

/** The ids of the people who get each role. */
export type Offices = Readonly<Partial<Record<Office, readonly string[]>>>;

export type Invitation = { readonly invitation: string; readonly code: string };

type Founders = readonly [Townsperson, Townsperson, Townsperson];

/** Who sends it, `METHOD /path`, and the body. */
type Request = [who: Somebody, request: string, body?: unknown, options?: CallOptions];

interface MovableClock {
  passes(time: Duration): Promise<unknown>;
}

interface Host extends Pick<TestService, 'url' | 'founderToken'> {
  /** Lets the town move the clock. */
  readonly simulated?: SimulatedService;
}

/** Accepts an invitation under a new identity. */
export async function join(url: string, { invitation, code }: Invitation, name: string): Promise<Townsperson> {
  const { body } = await done(url, 'POST', `/invitations/${invitation}/acceptance`, { body: { code, name } });
  return townsperson(url, body['person'] as string, body['token'] as string);
}

export const townsperson = (url: string, person: string, token: string): Townsperson =>
  new Person(url, { person, token }) as Townsperson;

/** A community in force. Its founders, Zara, Oren and Iva, are its stewards. */
export class TestTown {
  readonly url: string;
  /** The community's own PartyId. */
  readonly community: string;
  readonly zara: Townsperson;
  readonly oren: Townsperson;
  readonly iva: Townsperson;
  /** A visitor without a token. */
  readonly anybody: Person;
  readonly #simulated: SimulatedService | undefined;

  constructor({ url, simulated }: Omit<Host, 'founderToken'>, community: string, founders: Founders) {
    this.url = url;
    this.community = community;
    [this.zara, this.oren, this.iva] = founders;
    this.anybody = new Person(url);
    this.#simulated = simulated;
  }

  /** Founds a town on a service that is already running. */
  static async found(
    host: Host,
    rules: object = QUICK_RULES,
    [founderName, ...names]: readonly string[] = ['Zara', 'Oren', 'Iva'],
    timeZone = 'Europe/Lisbon',
  ): Promise<TestTown> {
    const { url } = host;
    const token = await host.founderToken();
    const founding = await done(url, 'POST', '/community', {
      token,
      body: {
        name: 'Rivermouth',
        timeZone,
        language: 'en',
        charterText: 'What we reclaim is ours.',
        founderName,
        founders: 3,
        // One steward admits here, so that a test gets a member with one request. Many tests read decisions as a
        // visitor. With `privateDecisions: undefined`, the town chooses nothing.
        rules: { admission: 1, privateDecisions: false, ...rules },
      },
    });
    const { community, firstFounder } = dataOf(founding) as { community: string; firstFounder: string };
    const [oren, iva] = await Promise.all(
      (founding.body['invitations'] as Invitation[]).map((one, n) => join(url, one, names[n] ?? '')),
    );
    const founders = [townsperson(url, firstFounder, token), oren, iva] as Founders;
    for (const founder of founders) await done(url, 'POST', '/charter/acceptance', { token: founder.token });
    return new TestTown(host, community, founders);
  }

  get founders(): Founders {
    return [this.zara, this.oren, this.iva];
  }

  /** The same town, after its service has moved to another URL. */
  at(url: string): TestTown {
    const [zara, oren, iva] = this.founders.map(({ id, token }) => townsperson(url, id, token));
    return new TestTown({ url }, this.community, [zara, oren, iva] as Founders);
  }

  // Requests. These are properties, so that tests can destructure them.

  /** Sends a request that may be refused. */
  tries = (...request: Request): Promise<Reply> => this.#send(call, ...request);

  /** Sends a request that must succeed. */
  does = (...request: Request): Promise<Reply> => this.#send(done, ...request);

  /** Like `does`, but returns the id of what the request created. */
  makes = async (...request: Request): Promise<string> => (await this.does(...request)).body['id'] as string;

  /** Sends a request that must be refused with the named problem. */
  refuses = async (name: string, ...request: Request): Promise<Reply> => {
    const reply = await this.tries(...request);
    if (reply.status >= 400 && reply.body['name'] === name) return reply;
    throw new Error(`${request[1]}: expected ${name}, got ${reply.status} ${JSON.stringify(reply.body)}`);
  };

  /** Reads after everything that is due has been done and the views show it. */
  reads = async <T = Reply['body']>(who: Somebody, path: string): Promise<T> => {
    const position = await this.passes({});
    return (await this.does(who, `GET ${path}${path.includes('?') ? '&' : '?'}waitFor=${position}`)).body as T;
  };

  /** Reads until the answer meets the condition. */
  async until(
    path: string,
    token: string | undefined,
    holds: (body: Record<string, unknown>) => boolean,
    patience = PATIENCE,
  ): Promise<Reply> {
    for (const end = performance.now() + patience; ;) {
      const reply = await call(this.url, 'GET', path, { token });
      if (reply.status === 200 && holds(reply.body)) return reply;
      if (performance.now() > end)
        throw new Error(`${path} never met the condition: ${JSON.stringify(reply.body).slice(0, 500)}`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  /** The log's last position. */
  head(): Promise<number> {
    return headOf(this.url);
  }

  // The service and its clock, in a town that a builder opened.

  get simulated(): SimulatedService {
    if (!this.#simulated) throw new Error('this town has no service of its own: open it with openTown');
    return this.#simulated;
  }

  get service(): ServiceHere {
    return this.simulated.service;
  }

  operator(): Promise<Person> {
    return this.simulated.operator();
  }

  /** Moves the clock, and carries out what falls due. Returns the log's last position. */
  passes(time: Duration): Promise<number> {
    return this.simulated.passes(time);
  }

  in(time: Duration): string {
    return this.simulated.in(time);
  }

  ago(ms: number): string {
    return this.simulated.ago(ms);
  }

  close(): Promise<void> {
    return this.simulated.close();
  }

  // People, parties and material.

  /** Invites somebody, who accepts and waits to be admitted. */
  async applicant(name: string): Promise<Townsperson> {
    const { body } = await done(this.url, 'POST', '/invitations', { token: this.zara.token });
    return join(this.url, body as Invitation, name);
  }

  async member(name: string, roles: readonly 'keeper'[] = []): Promise<Townsperson> {
    const person = await this.applicant(name);
    await done(this.url, 'POST', `/members/${person.id}/admission`, { token: this.zara.token, body: { roles } });
    return person;
  }

  async party(kind: 'external' | 'facility' | 'carrier', name: string): Promise<string> {
    const reply = await done(this.url, 'POST', '/parties', { token: this.zara.token, body: { kind, name } });
    return dataOf(reply)['party'] as string;
  }

  /** Somebody who may request and accept lots for a party. */
  async representative(party: string, name: string): Promise<Townsperson> {
    const until = this.#simulated?.in({ days: 300 }) ?? after(instantOf(Date.now()), { days: 1 });
    const { body } = await done(this.url, 'POST', `/parties/${party}/invitations`, {
      token: this.zara.token,
      body: { scope: ['requests', 'transfers'], until },
    });
    return join(this.url, body as Invitation, name);
  }

  async addsMaterial(material: string): Promise<void> {
    await done(this.url, 'POST', '/materials', {
      token: this.zara.token,
      body: { material, name: material, productClass: 'reclaimed' },
    });
  }

  /** Registers a lot that the person both owns and holds. */
  async ownLot(material: string, owner: Townsperson, amount = '100'): Promise<string> {
    const reply = await done(this.url, 'POST', '/lots', {
      token: owner.token,
      body: {
        material,
        quantity: { amount, unit: 'KGM' },
        method: 'weighed',
        owner: owner.id,
        custodian: owner.id,
        location: 'yard',
        provenance: 'collected',
        model: 'segregated',
      },
    });
    return dataOf(reply)['lot'] as string;
  }

  // Votes.

  /** Freezes a proposal to adopt a protocol, and returns its id. Without `closesAt`, the charter decides when the vote closes. */
  proposal(protocol: string, clauses: readonly object[], closesAt?: string, title = protocol): Promise<string> {
    return this.callsVote({ title, measure: { kind: 'adopt-protocol', protocol, clauses } }, closesAt);
  }

  /** Puts a protocol in force by a vote of the founders. Returns the log's last position. */
  async enacts(protocol: string, clauses: readonly object[]): Promise<number> {
    const proposal = await this.proposal(protocol, clauses);
    const closed = await this.#holdVote(proposal, ['yes', 'yes', 'yes']);
    const { body } = await this.zara.reads(`/proposals/${proposal}`, closed);
    if (body.state !== 'enacted') throw new Error(`${protocol} is ${body.state}`);
    return closed;
  }

  /** Holds a vote of the founders. Returns the log's last position, and the proposal at that point. */
  async decides(measure: object, choices: readonly string[] = ['yes', 'yes', 'yes']) {
    const proposal = await this.callsVote({ title: 'As told', measure });
    const closed = await this.#holdVote(proposal, choices);
    return { closed, page: (await this.anybody.reads(`/proposals/${proposal}`, closed)).body };
  }

  /**
   * Grants roles by votes of the founders, all held together. Do this while there are few other members, or the quorum is missed.
   * @param step how far the clock moves at a time: at most as long as a vote is open
   */
  async elects(offices: Offices, clock: MovableClock = this, step: Duration = { days: 1 }): Promise<void> {
    const proposals: string[] = [];
    for (const [role, persons = []] of Object.entries(offices))
      for (const person of persons)
        proposals.push(await this.callsVote({ title: `A new ${role}`, measure: { kind: 'grant-role', person, role } }));
    const reach = async (wanted: string): Promise<void> => {
      for (const proposal of proposals) {
        for (;;) {
          const { state } = (await this.does(this.zara, `GET /proposals/${proposal}?waitFor=${await this.head()}`))
            .body;
          if (state === wanted) break;
          if (state === 'failed') throw new Error('the founders are too few to grant a role');
          await clock.passes(step);
        }
      }
    };
    // Without a reading period, votes open in the background. Wait for that, or the first step could skip them whole.
    await clock.passes({});
    await reach('voting');
    await Promise.all(
      proposals.flatMap((proposal) =>
        this.founders.map(({ token }) =>
          done(this.url, 'PUT', `/proposals/${proposal}/ballot`, { token, body: { choice: 'yes' } }),
        ),
      ),
    );
    await reach('enacted');
  }

  /** Opens a polling station in the town hall: one steward names its officers, and another agrees. */
  async opensHall(proposal: string, ...officers: readonly (Person | undefined)[]): Promise<void> {
    const hall = { name: 'Town hall', officers: officers.map((one) => (one as Person).id) };
    for (const [steward, happens] of [
      [this.zara, 'StationProposed'],
      [this.oren, 'StationOpened'],
    ] as const) {
      const answer = told(await steward.puts(`/proposals/${proposal}/stations/hall`, hall));
      if (answer !== `200 ${happens}`) throw new Error(answer);
    }
  }

  #send(send: typeof call, ...[{ token }, request, body, options]: Request): Promise<Reply> {
    const [method = '', path = ''] = request.split(' ');
    return send(this.url, method, path, { token, body, ...options });
  }

  /** Oren drafts and submits, and Zara admits and freezes. */
  async callsVote(draft: object, closesAt?: string): Promise<string> {
    const body = { prose: 'As told.', writtenAgainst: await charterNow(this.url), ...draft };
    const proposal = dataOf(await this.#send(done, this.oren, 'POST /proposals', body))['proposal'] as string;
    await this.#send(done, this.oren, `POST /proposals/${proposal}/submission`);
    await this.#send(done, this.zara, `POST /proposals/${proposal}/admission`);
    await this.#send(done, this.zara, `POST /proposals/${proposal}/freeze`, closesAt ? { closesAt } : undefined);
    return proposal;
  }

  /** Assumes the default three days of reading and seven of voting. */
  async #holdVote(proposal: string, choices: readonly string[]): Promise<number> {
    await this.passes({ days: 3 });
    for (const [n, founder] of this.founders.entries())
      await founder.puts(`/proposals/${proposal}/ballot`, { choice: choices[n] });
    return this.passes({ days: 7 });
  }
}
