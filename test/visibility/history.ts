// A history in which everything happens that can, told by the people whom it happens to, over HTTP, on a simulated clock.
import { createHash } from 'node:crypto';
import { contactCode, CONTACT_KEY } from '#community';
import { SimulatedClock, instantOf, msOfDuration, type Duration } from '#kernel';
import { newPrivateKey, publicKeyOf, sealBallot, type Sealing } from '#governance';
import type { Service } from '#app/service.ts';
import { call, charterNow, dataOf, done, positionOf, type Reply } from '../support/requests.ts';
import { TestTown, townsperson } from '../support/town.ts';
import type { Kind, Reader } from './sight.ts';

export interface Teller extends Reader {
  readonly token: string | undefined;
}

type Person = Teller & { readonly person: string; readonly token: string };

/** Rules of a community whose members read fast. */
const EMERGENCY = {
  conveners: ['steward'],
  notice: {},
  voting: { minutes: 1 },
  decision: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  presence: { n: 1, d: 3 },
  effect: { days: 1 },
  every: {},
};
const RULES = {
  reading: { seconds: 0 },
  voting: { days: 1 },
  invitation: { days: 14 },
  token: { days: 365 },
  corroborations: 2,
  sponsors: 2,
  emergency: EMERGENCY,
  disputes: { arbiters: 1, ruling: { days: 3 } },
};

/** Names and statements, each of them once, and none of them a word that anything else says. */
export const PERSONAL = {
  zara: 'Zaretta Quillfeather',
  oren: 'Orenthal Brackwater',
  iva: 'Ivalinde Thornapple',
  mira: 'Mirabel Ashgrove',
  goro: 'Gorodan Flint',
  kaito: 'Kaitolin Marsh',
  chio: 'Chiomara Reed',
  arno: 'Arnoldus Peat',
  anke: 'Ankelien Sorrel',
  apollo: 'Apollonius Heath',
  formerly: 'Formosa Bracken',
  wilma: 'Wilmarine Sedge',
  carla: 'Carlotta Burdock',
  merle: 'Merlewyn Tansy',
  aurel: 'Aurelian Yarrow',
  reported: 'At dusk the valve was sawn clean through.',
  corroborated: 'I heard the saw from the weir.',
  rejected: 'Ferns are for another year.',
  commented: 'Half of this is nonsense.',
  edited: 'A third of this is nonsense.',
  appealed: 'It was said with love.',
  disputed: 'Old Tessaly counted the yes twice.',
  address: 'arnoldus.peat@fen.example',
  device: 'Grandmother’s old tablet',
  registered: 'Rosamunde Quaywater',
  claimed: 'I was waved in at the spring fair.',
  objected: 'Apollo came before the frost.',
  found: 'His name is in the frost book.',
  refused: 'Nobody vouches for this one.',
  suspended: 'Threw a lantern at the ferryman.',
  pleaded: 'The lantern slipped.',
  judged: 'Lanterns do not slip thrice.',
  renamed: 'Apollonius Heathcote',
  tibor: 'Tiborius Cress',
  rudo: 'Rudolphine Vetch',
} as const;

type Name = keyof typeof PERSONAL;

const keepingSilk = (protocol: string) => ({
  kind: 'adopt-protocol',
  protocol,
  clauses: [{ kind: 'untouchable', id: 'silk', materials: ['silk'], parties: 'all-external' }],
});

export class History {
  readonly service: Service;
  /** Who there is, by name. */
  readonly people: Record<string, Person> = {};
  /** PartyIds, by name. */
  readonly parties: Record<string, string> = {};
  private readonly operator: string;

  private constructor(service: Service, operator: string) {
    this.service = service;
    this.operator = operator;
  }

  /** Founds the community, and brings everybody in: members with every role, parties with their representatives. */
  static async begin(service: Service): Promise<History> {
    const { issuer } = service;
    if (!issuer) throw new Error('the service takes tokens of another issuer');
    const history = new History(service, await issuer.operatorToken('2001-01-01T00:00:00.000Z'));
    await history.founding(await issuer.firstFounderToken('2000-01-02T00:00:00.000Z'));
    await history.gathering();
    return history;
  }

  get readers(): Teller[] {
    return [
      { name: 'the public', kinds: ['public'], parties: [], token: undefined },
      { name: 'the operator', kinds: ['public'], parties: [], token: this.operator },
      ...Object.values(this.people),
    ];
  }

  who(name: string): Person {
    const found = this.people[name];
    if (!found) throw new Error(`nobody is called ${name}`);
    return found;
  }

  party(name: string): string {
    const found = this.parties[name];
    if (found === undefined) throw new Error(`no party is called ${name}`);
    return found;
  }

  does(name: string, method: string, path: string, body?: object): Promise<Reply> {
    return done(this.service.url, method, path, {
      token: this.who(name).token,
      ...(body === undefined ? {} : { body }),
    });
  }

  /** What is refused, and why. */
  async refused(name: string, path: string, body?: object): Promise<unknown> {
    const reply = await call(this.service.url, 'POST', path, {
      token: this.who(name).token,
      ...(body === undefined ? {} : { body }),
    });
    if (reply.status < 400) throw new Error(`POST ${path} was accepted`);
    return reply.body['name'];
  }

  async makes(name: string, path: string, body: object): Promise<string> {
    return (await this.does(name, 'POST', path, body)).body['id'] as string;
  }

  in(duration: Duration): string {
    return instantOf(this.service.stores.clock.now() + msOfDuration(duration));
  }

  pass(duration: Duration = {}): Promise<void> {
    return this.service.passTime(this.in(duration));
  }

  private async accept(
    name: Name,
    invitation: Readonly<Record<string, unknown>>,
    kinds: readonly Kind[],
    parties: readonly string[] = [],
  ): Promise<void> {
    const { body } = await done(
      this.service.url,
      'POST',
      `/invitations/${String(invitation['invitation'])}/acceptance`,
      { body: { code: invitation['code'], name: PERSONAL[name] } },
    );
    this.people[name] = { name, kinds, parties, person: body['person'] as string, token: body['token'] as string };
  }

  private async founding(token: string): Promise<void> {
    const { body } = await done(this.service.url, 'POST', '/community', {
      token,
      body: {
        name: 'Rivermouth',
        timeZone: 'Europe/Lisbon',
        language: 'en',
        charterText: 'What we reclaim is ours.',
        founderName: PERSONAL.zara,
        founders: 3,
        rules: RULES,
      },
    });
    const [second, third] = body['invitations'] as Record<string, unknown>[];
    this.people['zara'] = {
      name: 'zara',
      kinds: ['member', 'steward'],
      parties: [],
      person: body['person'] as string,
      token: body['token'] as string,
    };
    this.parties['community'] = (body['events'] as { data: { community: string } }[])[0]?.data.community ?? '';
    await this.accept('oren', second ?? {}, ['member', 'steward']);
    // The third seat is not taken in time, and offered anew.
    await this.pass({ days: 15 });
    const replaced = await this.does(
      'zara',
      'POST',
      `/community/founder-invitations/${String(third?.['invitation'])}/replacement`,
    );
    await this.accept('iva', (replaced.body['invitations'] as Record<string, unknown>[])[0] ?? {}, [
      'member',
      'steward',
    ]);
    for (const founder of ['zara', 'oren', 'iva']) await this.does(founder, 'POST', '/charter/acceptance');
  }

  private async gathering(): Promise<void> {
    await this.member('mira');
    await this.member('kaito', 'keeper');
    const officers = [
      ['goro', 'guardian'],
      ['chio', 'chronicler'],
      ['arno', 'arbiter'],
      ['anke', 'auditor'],
    ] as const;
    for (const [name] of officers) await this.member(name);
    const offices = Object.fromEntries(officers.map(([name, role]) => [role, [this.who(name).person]]));
    const { url } = this.service;
    const founder = (name: string) => townsperson(url, this.who(name).person, this.who(name).token);
    const town = new TestTown({ url }, this.party('community'), [founder('zara'), founder('oren'), founder('iva')]);
    await town.elects(offices, () => this.pass({ hours: 6 }));
    for (const [name, role] of officers) this.people[name] = { ...this.who(name), kinds: ['member', role] };
    await this.accept('apollo', (await this.does('zara', 'POST', '/invitations')).body, ['linked']);
    const revoked = (await this.does('zara', 'POST', '/invitations')).body['invitation'] as string;
    await this.does('oren', 'DELETE', `/invitations/${revoked}`);
    const parties = [
      ['facility', 'works', 'wilma'],
      ['carrier', 'carts', 'carla'],
      ['external', 'meridian', 'merle'],
      ['external', 'aurelia', 'aurel'],
    ] as const;
    for (const [kind, name, agent] of parties) {
      this.parties[name] = await this.makes('zara', '/parties', { kind, name });
      await this.represent(agent, name);
    }
    await this.represent('formerly', 'meridian');
    const { person } = this.who('formerly');
    await this.does('zara', 'DELETE', `/parties/${this.party('meridian')}/representatives/${person}`);
    this.people['formerly'] = { ...this.who('formerly'), parties: [] };
    await done(this.service.url, 'POST', '/tokens', {
      token: this.operator,
      body: { person: this.who('mira').person },
    });
  }

  /** Rudo is refused, let in on appeal, leaves, comes back, and is suspended; and so is tibor, for a moment. */
  async comingAndGoing(): Promise<void> {
    await this.relinking();
    await this.accept('rudo', (await this.does('zara', 'POST', '/invitations')).body, ['linked']);
    const rudo = `/members/${this.who('rudo').person}`;
    await this.does('zara', 'POST', `${rudo}/refusal`, { reasons: PERSONAL.refused });
    await this.does('rudo', 'POST', '/membership/appeal', { statement: PERSONAL.pleaded });
    await this.does('zara', 'POST', `${rudo}/admission`, {});
    const own = await this.trusting(this.who('rudo').person);
    const admitted = `/proposals/${await this.makes('rudo', '/proposals', { title: 'Benches', prose: 'Along the quay.', measure: { kind: 'resolution' } })}`;
    await this.does('rudo', 'POST', `${admitted}/submission`);
    await this.does('zara', 'POST', `${admitted}/admission`);
    await this.does('rudo', 'POST', '/membership/resignation');
    await this.does('goro', 'POST', `${admitted}/takeover`);
    await this.does('rudo', 'POST', `/lots/${own}/relinquishment`);
    await this.pass();
    await this.does('rudo', 'POST', '/membership/application');
    await this.does('zara', 'POST', `${rudo}/admission`, {});
    await this.pass();
    await this.member('tibor');
    const tibor = `/members/${this.who('tibor').person}`;
    for (const member of [tibor, rudo]) {
      const moved = await this.does('zara', 'POST', `${member}/suspension`, {
        ground: 'threat-or-violence',
        reasons: PERSONAL.suspended,
      });
      await this.does('oren', 'POST', `${member}/suspension/confirmation`, { motion: positionOf(moved) });
    }
    await this.does('zara', 'POST', `${rudo}/striking`, { because: 'moved-away' });
    await this.does('oren', 'POST', `${rudo}/striking/confirmation`);
    await this.does('rudo', 'DELETE', `${rudo}/striking`);
    await this.does('oren', 'DELETE', `${tibor}/suspension`);
    delete this.people['tibor'];
  }

  /** Apollo has lost the own identity, and is known by another one: the second time that it is asked for. */
  private async relinking(): Promise<void> {
    const { person } = this.who('apollo');
    const path = `/persons/${person}/relinking`;
    for (const isWanted of [false, true]) {
      const { code } = (await this.does('zara', 'POST', path)).body;
      const { body } = await done(this.service.url, 'POST', `${path}/claim`, { body: { code } });
      await this.does('oren', 'POST', `${path}/confirmation`, { identity: body['person'] });
      if (isWanted) this.people['apollo'] = { ...this.who('apollo'), token: body['token'] as string };
      else await this.does('apollo', 'DELETE', path);
    }
    await this.pass({ days: 7 });
  }

  /** Something in rudo's hands, something on offer to rudo, and something of rudo's own that others hold: gives the last one. */
  private async trusting(rudo: string): Promise<string> {
    const [works, carts] = [this.party('works'), this.party('carts')];
    await this.does('kaito', 'POST', '/materials', { material: 'reeds', name: 'reeds', productClass: 'reclaimed' });
    await this.lot(works, rudo, 'reeds');
    await this.offer('carla', await this.lot(works, carts, 'reeds'), rudo);
    return this.lot(rudo, carts, 'reeds');
  }

  /** Rudo's appeal is in vain, and all agree that this is enough. */
  private async expulsion(): Promise<void> {
    const { person } = this.who('rudo');
    await this.does('rudo', 'POST', '/membership/appeal', { statement: PERSONAL.pleaded });
    await this.pass();
    await this.does('arno', 'POST', `/members/${person}/suspension/opinions`, {
      finding: 'upheld',
      reasons: PERSONAL.judged,
    });
    const proposal = await this.frozen('enough', {}, { kind: 'expel-member', person });
    for (const voter of ['zara', 'oren', 'iva', 'goro', 'kaito', 'mira'])
      await this.does(voter, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'yes' });
    await this.pass({ days: 2 });
  }

  private async member(name: Name, role?: 'keeper'): Promise<void> {
    await this.accept(
      name,
      (await this.does('zara', 'POST', '/invitations')).body,
      ['member', ...(role === undefined ? [] : [role])],
      role === undefined ? [] : [this.party('community')],
    );
    await this.does(
      'oren',
      'POST',
      `/members/${this.who(name).person}/admission`,
      role === undefined ? {} : { roles: [role] },
    );
  }

  private async represent(name: Name, party: string): Promise<void> {
    const body = { scope: ['requests', 'transfers'], until: this.in({ days: 300 }) };
    await this.accept(
      name,
      (await this.does('zara', 'POST', `/parties/${this.party(party)}/invitations`, body)).body,
      ['linked'],
      [this.party(party)],
    );
  }

  /** Everything else: materials in hands that change, votes of every end, a protocol and who runs into it, sabotage. */
  async deeds(): Promise<void> {
    for (const material of ['silk', 'flakes'])
      await this.does('kaito', 'POST', '/materials', { material, name: material, productClass: 'reclaimed' });
    await this.expulsion();
    await this.transfers();
    await this.requests();
    const stranded = await this.offersToAurelia();
    await this.votes();
    await this.attempts(stranded);
    await this.sabotage();
  }

  lot(owner: string, custodian: string, material = 'flakes', by = 'kaito'): Promise<string> {
    return this.makes(by, '/lots', {
      material,
      quantity: { amount: '100', unit: 'KGM' },
      method: 'weighed',
      owner,
      custodian,
      location: 'yard',
      provenance: 'collected',
      model: 'segregated',
    });
  }

  /** Gives the TransferId. */
  offer(by: string, lot: string, to: string, rest: object = {}): Promise<string> {
    return this.makes(by, `/lots/${lot}/offers`, { to, passes: 'custody', ...rest });
  }

  private async transfers(): Promise<void> {
    const [zara, mira] = [this.who('zara').person, this.who('mira').person];
    const [works, carts, meridian] = [this.party('works'), this.party('carts'), this.party('meridian')];
    const [aurelia, community] = [this.party('aurelia'), this.party('community')];
    await this.lot(zara, zara, 'silk', 'zara');
    await this.lot(community, community);
    // The works' own, in the hands of the carts: owner, holder and recipient of what follows are three.
    const lot = await this.lot(works, carts);
    const toMeridian = await this.offer('carla', lot, meridian);
    await this.does('goro', 'POST', `/lots/${lot}/offers/${toMeridian}/confirmation`);
    await this.does('merle', 'POST', `/lots/${lot}/offers/${toMeridian}/refusal`);
    await this.does('carla', 'POST', `/lots/${lot}/offers/${await this.offer('carla', lot, aurelia)}/withdrawal`);
    await this.offer('carla', lot, meridian, { expiresAt: this.in({ hours: 1 }) });
    await this.pass({ hours: 2 });
    await this.does('mira', 'POST', `/lots/${lot}/offers/${await this.offer('carla', lot, mira)}/acceptance`, {
      location: 'shed',
    });
    await this.does('carla', 'POST', `/lots/${lot}/offers/${await this.offer('mira', lot, carts)}/acceptance`, {});
    const own = await this.lot(mira, mira, 'flakes', 'mira');
    await this.does(
      'merle',
      'POST',
      `/lots/${own}/offers/${await this.offer('mira', own, meridian, { passes: 'ownership-and-custody' })}/acceptance`,
      {},
    );
  }

  private async requests(): Promise<void> {
    const [works, meridian, aurelia] = ['works', 'meridian', 'aurelia'].map((name) => this.party(name)) as [
      string,
      string,
      string,
    ];
    const lot = await this.lot(works, works);
    const ask = (by: string, party: string): Promise<string> =>
      this.makes(by, '/requests', { party, lot, purpose: 'Samples' });
    await this.does('wilma', 'POST', `/requests/${await ask('merle', meridian)}/refusal`);
    await this.does('aurel', 'POST', `/requests/${await ask('aurel', aurelia)}/withdrawal`);
    const met = await ask('merle', meridian);
    await this.does(
      'merle',
      'POST',
      `/lots/${lot}/offers/${await this.offer('wilma', lot, meridian, { request: met, passes: 'ownership-and-custody' })}/acceptance`,
      {},
    );
  }

  private async offersToAurelia(): Promise<{ readonly lot: string; readonly transfer: string }> {
    const community = this.party('community');
    const lot = await this.lot(community, community, 'silk');
    // Asked for while it is allowed, and never answered.
    const works = this.party('works');
    await this.makes('merle', '/requests', {
      party: this.party('meridian'),
      lot: await this.lot(works, works, 'silk'),
      purpose: 'Samples',
    });
    return { lot, transfer: await this.offer('kaito', lot, this.party('aurelia')) };
  }

  async draft(title: string, measure: object = keepingSilk(title), by = 'mira'): Promise<string> {
    return this.makes(by, '/proposals', {
      title,
      prose: 'As told.',
      measure,
      writtenAgainst: await charterNow(this.service.url),
    });
  }

  /** Drafted by mira, and open for voting unless it is told to open later. */
  async frozen(title: string, body: object = {}, measure?: object): Promise<string> {
    const proposal = await this.draft(title, measure);
    await this.does('mira', 'POST', `/proposals/${proposal}/submission`);
    await this.does('zara', 'POST', `/proposals/${proposal}/admission`);
    await this.does('zara', 'POST', `/proposals/${proposal}/freeze`, body);
    await this.pass();
    return proposal;
  }

  /** Found inadmissible by a steward, and admitted all the same by those who sponsor it. */
  private async admissions(): Promise<void> {
    const proposal = await this.draft('in-dispute');
    await this.does('mira', 'POST', `/proposals/${proposal}/submission`);
    await this.does('goro', 'PUT', `/proposals/${proposal}/sponsorship`);
    await this.does('zara', 'POST', `/proposals/${proposal}/inadmissibility`, { reason: 'It was decided last year.' });
    await this.does('goro', 'DELETE', `/proposals/${proposal}/sponsorship`);
    for (const sponsor of ['goro', 'kaito']) await this.does(sponsor, 'PUT', `/proposals/${proposal}/sponsorship`);
    await this.pass();
    await this.does('mira', 'POST', `/proposals/${proposal}/withdrawal`);
  }

  /** Comments of every end, on a proposal before the public. */
  private async comments(proposal: string): Promise<void> {
    const path = `/proposals/${proposal}/comments`;
    const comment = async (): Promise<string> =>
      `${path}/${await this.makes('kaito', path, { text: PERSONAL.commented })}`;
    const restored = await comment();
    await this.does('kaito', 'PUT', restored, { text: PERSONAL.edited });
    for (const [one, restore] of [
      [restored, true],
      [await comment(), false],
    ] as const) {
      await this.does('zara', 'POST', `${one}/hiding`, { reason: 'Not kind.' });
      await this.does('kaito', 'POST', `${one}/appeal`, { statement: PERSONAL.appealed });
      await this.does('oren', 'POST', `${one}/appeal-decision`, { restore, reason: 'Heard.' });
    }
    await this.does('kaito', 'DELETE', await comment());
  }

  /** Amendments of every end. */
  private async amendments(proposal: string): Promise<void> {
    const path = `/proposals/${proposal}/amendments`;
    const amend = async (title: string): Promise<string> =>
      `${path}/${await this.makes('kaito', path, { against: 1, title, prose: 'As told.', measure: keepingSilk('second-thoughts') })}`;
    await this.does('kaito', 'DELETE', await amend('first'));
    await this.does('mira', 'POST', `${await amend('second')}/rejection`, { reason: PERSONAL.rejected });
    await this.does('mira', 'POST', `${await amend('third')}/acceptance`);
  }

  private async votes(): Promise<void> {
    await this.admissions();
    const withdrawn = await this.draft('second-thoughts');
    await this.does('mira', 'POST', `/proposals/${withdrawn}/submission`);
    await this.does('zara', 'POST', `/proposals/${withdrawn}/admission`);
    await this.comments(withdrawn);
    await this.amendments(withdrawn);
    await this.does('mira', 'POST', `/proposals/${withdrawn}/revisions`, {
      title: 'third-thoughts',
      prose: 'As told.',
      measure: keepingSilk('second-thoughts'),
    });
    await this.does('mira', 'POST', `/proposals/${withdrawn}/withdrawal`);
    // Three rivals, frozen against the same charter: the second to pass has nothing left to do, the third needs another text. And one that nobody votes on.
    const otherwise = {
      kind: 'adopt-protocol',
      protocol: 'silk-stays',
      clauses: [{ kind: 'two-person', id: 'silk', materials: ['silk'], second: 'keeper' }],
    };
    const rivals = [
      await this.frozen('silk-stays'),
      await this.frozen('silk-stays'),
      await this.frozen('silk-stays', {}, otherwise),
    ];
    await this.frozen('nobody-cares');
    for (const rival of rivals)
      for (const voter of ['zara', 'oren', 'iva', 'goro'])
        await this.does(voter, 'PUT', `/proposals/${rival}/ballot`, { choice: 'yes' });
    const [first] = rivals;
    await this.does('mira', 'PUT', `/proposals/${first}/ballot`, { choice: 'no' });
    await this.does('mira', 'PUT', `/proposals/${first}/ballot`, { choice: 'abstain' });
    await this.does('mira', 'DELETE', `/proposals/${first}/ballot`);
    await this.pass({ days: 2 });
    await this.does('goro', 'POST', '/protocols/silk-stays/clauses/silk/suspension', {
      ground: 'endangers-people',
      until: this.in({ hours: 72 }),
    });
    await this.pass({ hours: 2 });
    await this.does('mira', 'POST', `/proposals/${rivals[2]}/rebase`, {
      title: 'silk-stays',
      prose: 'As told, again.',
      measure: keepingSilk('silk-stays'),
      writtenAgainst: await charterNow(this.service.url),
    });
    await this.measures();
    await this.lapse();
    await this.held();
    await this.disputed();
    await this.replaced();
    await this.polled();
    await this.sealed();
    await this.does('arno', 'DELETE', '/my-page/contact');
    const { signIn } = dataOf(await this.does('arno', 'POST', '/sign-ins', { person: this.who('arno').person }));
    await this.does('arno', 'DELETE', `/sign-ins/${String(signIn)}`);
    await this.does('apollo', 'PUT', `/persons/${this.who('apollo').person}/name`, { name: PERSONAL.renamed });
    const mistaken = `/parties/${await this.makes('zara', '/parties', { kind: 'external', name: 'Meridain' })}`;
    await this.does('zara', 'PUT', `${mistaken}/name`, { name: 'Meridian again' });
    await this.does('zara', 'POST', `${mistaken}/retirement`);
    const meeting = `/sessions/${await this.makes('zara', '/sessions', { title: 'Spring', place: 'The shed', items: [{ words: 'Soup' }] })}`;
    await this.does('zara', 'POST', `${meeting}/opening`);
    for (const how of ['PUT', 'DELETE'])
      await this.does('zara', how, `${meeting}/attendance/${this.who('mira').person}`);
    await this.does('zara', 'POST', `${meeting}/close`);
    await this.registered();
    await this.objected();
  }

  /** Of every other kind, each decided by all. */
  private async measures(): Promise<void> {
    const decided = async (...measures: readonly object[]): Promise<readonly string[]> => {
      const proposals: string[] = [];
      for (const measure of measures) {
        const proposal = await this.frozen('in short', {}, measure);
        for (const voter of ['zara', 'oren', 'iva', 'goro', 'kaito', 'mira'])
          await this.does(voter, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'yes' });
        proposals.push(proposal);
      }
      await this.pass({ days: 2 });
      return proposals;
    };
    await decided(
      { kind: 'resolution' },
      { kind: 'change-rules', rules: { token: { days: 60 } } },
      { kind: 'adopt-protocol', protocol: 'for-a-while', clauses: [] },
      { kind: 'adopt-protocol', protocol: 'for-a-week', clauses: [], until: this.in({ days: 7 }) },
      { kind: 'ratify-suspension', protocol: 'silk-stays', clause: 'silk', until: this.in({ days: 4 }) },
    );
    // Nobody says a word until the last hour but one: then it passes, and the vote goes on.
    const late = await this.frozen('in the end', {}, { kind: 'resolution' });
    await this.pass({ hours: 23 });
    for (const voter of ['zara', 'oren', 'iva', 'goro'])
      await this.does(voter, 'PUT', `/proposals/${late}/ballot`, { choice: 'yes' });
    await this.pass({ days: 1 });
    await decided({ kind: 'repeal-protocol', protocol: 'for-a-while' });
    await this.pass({ days: 7 });
    await this.barriers(decided);
    await this.emergencies(decided);
    await this.offices(decided);
    await this.underClauses(decided);
  }

  /** What clauses make of threads, once they are in force. */
  private async underClauses(decided: (...measures: readonly object[]) => Promise<unknown>): Promise<void> {
    const [community, meridian] = [this.party('community'), this.party('meridian')];
    for (const how of ['POST', 'DELETE'] as const) {
      const path = `/parties/${meridian}/affiliates`;
      await this.does(
        'zara',
        how,
        how === 'POST' ? path : `${path}/${this.party('aurelia')}`,
        how === 'POST' ? { affiliate: this.party('aurelia') } : undefined,
      );
    }
    for (const material of ['thread', 'yarn'])
      await this.does('kaito', 'POST', '/materials', { material, name: material, productClass: 'reclaimed' });
    const quotas = [{ party: meridian, quantity: { amount: '100', unit: 'KGM' }, window: { days: 9 } }];
    const clauses = [
      { kind: 'untouchable', id: 'quota', materials: ['thread'], parties: 'all-external', quotas },
      {
        kind: 'barrier-response',
        id: 'enough',
        materials: ['thread'],
        closes: { attempts: 3, within: { hours: 1 }, lasting: { days: 1 } },
      },
      {
        kind: 'allocation',
        id: 'harvest',
        materials: ['thread'],
        days: 9,
        shares: [{ to: 'repairs', share: { n: 1, d: 2 } }],
      },
      { kind: 'dwell', id: 'moves-on', materials: ['yarn'], longest: { days: 3 } },
      { kind: 'reporting', id: 'every-day', materials: ['yarn'], report: 'How much is left.', every: { days: 1 } },
    ];
    await decided({ kind: 'adopt-protocol', protocol: 'threads', clauses });
    // The protocol names both, so a new name waits for a second steward, who prefers the old one.
    for (const [path, name] of [
      [`/parties/${meridian}`, 'meridian'],
      ['/materials/thread', 'thread'],
    ]) {
      await this.does('zara', 'PUT', `${path}/name`, { name: 'Something else' });
      await this.does('oren', 'PUT', `${path}/name`, { name });
    }
    await this.does('kaito', 'PUT', '/materials/flakes/name', { name: 'PET flakes' });
    await this.lot(this.party('works'), this.party('carts'), 'yarn');
    await this.pass();
    await this.does('carla', 'POST', '/reports', {
      party: this.party('carts'),
      protocol: 'threads',
      clause: 'every-day',
      statement: 'All of it.',
    });
    const lot = await this.lot(community, community, 'thread');
    await this.does('merle', 'POST', `/lots/${lot}/offers/${await this.offer('kaito', lot, meridian)}/acceptance`, {});
    await this.refused('merle', '/requests', {
      party: meridian,
      lot: await this.lot(community, community, 'thread'),
      purpose: 'More',
    });
    await this.pass({ days: 3 });
  }

  /** One is lifted, one ends by itself. */
  private async barriers(decided: (...measures: readonly object[]) => Promise<readonly string[]>): Promise<void> {
    const raise = {
      kind: 'raise-barrier',
      scope: { materials: ['silk'], parties: 'all-external' },
      reasons: 'The gate is blocked.',
      until: this.in({ days: 7 }),
    };
    const [barrier] = await decided(raise, raise);
    await decided({ kind: 'lift-barrier', barrier });
    await this.pass({ days: 7 });
  }

  /** A session that is called off, and one in an emergency: its first vote has too few there; what it decides is ratified once, and by two votes, or annulled. */
  private async emergencies(decided: (...measures: readonly object[]) => Promise<readonly string[]>): Promise<void> {
    const place = { title: 'The gate', place: 'Main hall' };
    const spring = `/sessions/${await this.makes('zara', '/sessions', place)}`;
    await this.does('zara', 'PUT', `${spring}/agenda`, { items: [{ words: 'Soup' }] });
    await this.does('zara', 'POST', `${spring}/cancellation`, { reason: 'It rains.' });
    const [barrier] = await decided({
      kind: 'raise-barrier',
      scope: { materials: ['silk'], parties: 'all-external' },
      reasons: 'The gate is blocked.',
      until: this.in({ days: 7 }),
    });
    const proposals: string[] = [];
    for (const measure of [
      { kind: 'lift-barrier', barrier },
      { kind: 'mandate-rally', purpose: 'Soup', place: 'The gate', until: this.in({ days: 9 }) },
    ]) {
      const proposal = await this.draft('at once', measure);
      await this.does('mira', 'POST', `/proposals/${proposal}/submission`);
      await this.does('zara', 'POST', `/proposals/${proposal}/admission`);
      proposals.push(proposal);
    }
    const session = `/sessions/${await this.makes('zara', '/sessions', { ...place, kind: 'emergency', proposals })}`;
    await this.does('zara', 'POST', `${session}/opening`);
    const [first] = proposals;
    await this.does('zara', 'POST', `${session}/votes`, { proposal: first });
    await this.pass();
    const there = ['zara', 'oren', 'iva', 'goro', 'kaito', 'mira'];
    for (const one of there) await this.does(one, 'PUT', `${session}/presence`, {});
    for (const proposal of proposals) await this.does('zara', 'POST', `${session}/votes`, { proposal });
    await this.pass();
    for (const proposal of proposals)
      for (const one of there) await this.does(one, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'yes' });
    await this.does('mira', 'DELETE', `${session}/presence`);
    await this.does('zara', 'POST', `${session}/notes`, { item: 1, note: 'Everybody comes at noon.' });
    await this.does('zara', 'POST', `${session}/close`);
    await this.pass({ minutes: 1 });
    const path = `/proposals/${proposals[1]}/disputes`;
    const dispute = await this.makes('chio', path, {
      irregularity: 'procedure',
      affected: 6,
      remedy: 'annul',
      reasons: PERSONAL.disputed,
    });
    await this.pass();
    await this.does('arno', 'POST', `${path}/${dispute}/opinions`, {
      finding: 'upheld',
      reasons: 'Nobody was told of it.',
    });
    await this.pass({ hours: 1 });
    const ratify = { kind: 'ratify-emergency', decision: first };
    await decided(ratify, ratify);
  }

  /** Roles of mira's, who has none of them before or after: one for a week, one that is recalled twice, one that she lays down. And parties. */
  private async offices(decided: (...measures: readonly object[]) => Promise<unknown>): Promise<void> {
    const { person } = this.who('mira');
    const grant = (role: string, rest: object = {}) => ({ kind: 'grant-role', person, role, ...rest });
    await decided(grant('arbiter', { until: this.in({ days: 7 }) }), grant('chronicler'), grant('guardian'));
    await decided(
      { kind: 'recall-role', person, role: 'chronicler' },
      { kind: 'recall-role', person, role: 'chronicler' },
    );
    await this.does('mira', 'POST', '/roles/guardian/resignation');
    const party = this.party('works');
    await decided(
      { kind: 'register-party', partyKind: 'carrier', name: 'barges' },
      { kind: 'ally-party', party: this.party('carts') },
    );
    await decided(
      { kind: 'expel-party', party: await this.makes('zara', '/parties', { kind: 'external', name: 'shortlived' }) },
      { kind: 'ally-party', party },
    );
    await this.pass({ days: 7 });
  }

  /** What passes is held: it can be disputed, waits, and is stopped by a guardian; once that is overridden, once not. */
  private async held(): Promise<void> {
    const all = ['zara', 'oren', 'iva', 'goro', 'kaito', 'mira'];
    const vote = async (proposal: string, choice: string): Promise<void> => {
      for (const voter of all) await this.does(voter, 'PUT', `/proposals/${proposal}/ballot`, { choice });
    };
    const override = { quorum: { n: 1, d: 3 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } };
    const rules = {
      contest: { ordinary: { days: 1 } },
      disputes: { arbiters: 1, ruling: { days: 3 } },
      timelock: { ordinary: { days: 1 } },
      veto: { guardians: 1, grounds: ['unlawful'], window: { days: 1 }, override },
      delegation: { allowed: true, topics: ['trade'] },
      admission: 2,
      roleMinimum: { steward: 2 },
      canvass: { days: 1 },
      outage: { hours: 12 },
      emergency: { ...EMERGENCY, effect: { days: 3 } },
    };
    await vote(await this.frozen('in no hurry', {}, { kind: 'change-rules', rules }), 'yes');
    for (let day = 0; day < 4; day += 1) await this.pass({ days: 1 });
    // Apollo would have one steward's word, and waits for another's.
    await this.does('zara', 'POST', `/members/${this.who('apollo').person}/admission`, {});
    await this.does('mira', 'PUT', '/delegations/topic.trade', { to: this.people['iva']?.person });
    await this.does('mira', 'DELETE', '/delegations/topic.trade');
    for (const choice of ['yes', 'no']) {
      const proposal = await this.frozen('against the law', {}, { kind: 'resolution' });
      await vote(proposal, 'yes');
      await this.pass({ days: 1 });
      await this.pass({ days: 1 });
      await this.does('goro', 'POST', `/proposals/${proposal}/veto`, {
        ground: 'unlawful',
        reasons: 'It is not for us to say.',
      });
      await vote(proposal, choice);
      await this.pass({ days: 1 });
      await this.pass({ days: 1 });
    }
  }

  /** A vote that its losers dispute: recounted, and left standing where arno says nothing, although the service sleeps and he gets more time; and one that is annulled. */
  private async disputed(): Promise<void> {
    for (const [remedy, affected, finding] of [
      ['recount', 1, 'upheld'],
      ['recount', 1, undefined],
      ['annul', 9, 'upheld'],
    ] as const) {
      const proposal = await this.frozen('a close call', {}, { kind: 'resolution' });
      for (const voter of ['zara', 'oren', 'iva', 'goro'])
        await this.does(voter, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'yes' });
      await this.pass({ days: 1 });
      // Drawn once before he can be written to, and once after.
      if (finding === undefined) await this.contact();
      const dispute = await this.makes('mira', `/proposals/${proposal}/disputes`, {
        irregularity: 'miscount',
        affected,
        remedy,
        reasons: PERSONAL.disputed,
      });
      await this.does('kaito', 'POST', `/proposals/${proposal}/disputes`, {
        irregularity: 'miscount',
        affected,
        remedy,
        reasons: PERSONAL.disputed,
      });
      await this.does('mira', 'PUT', `/proposals/${proposal}/disputes/${dispute}`, {
        affected,
        reasons: PERSONAL.disputed,
      });
      await this.pass();
      if (finding)
        await this.does('arno', 'POST', `/proposals/${proposal}/disputes/${dispute}/opinions`, {
          finding,
          reasons: 'The tellers were alone.',
        });
      else await this.sleeps({ days: 4 });
      await this.pass({ days: 4 });
      await this.pass({ days: 2 });
    }
  }

  /** Arno is a party this time; of two others, the one who was drawn resigns, and the other rules. */
  private async replaced(): Promise<void> {
    const bench = ['goro', 'iva'].map((name) => this.who(name));
    for (const { person } of bench) {
      const seat = await this.frozen('a seat', {}, { kind: 'grant-role', person, role: 'arbiter' });
      for (const voter of ['zara', 'oren', 'iva', 'goro', 'kaito', 'mira'])
        await this.does(voter, 'PUT', `/proposals/${seat}/ballot`, { choice: 'yes' });
    }
    for (let day = 0; day < 5; day += 1) await this.pass({ days: 1 });
    const proposal = await this.frozen('a closer call', {}, { kind: 'resolution' });
    for (const voter of ['zara', 'oren', 'iva', 'goro'])
      await this.does(voter, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'yes' });
    await this.pass({ days: 1 });
    const path = `/proposals/${proposal}/disputes`;
    const dispute = `${path}/${await this.makes('arno', path, { irregularity: 'miscount', affected: 1, remedy: 'recount', reasons: PERSONAL.disputed })}`;
    await this.pass();
    const { lot } = (await this.does('arno', 'GET', dispute)).body as unknown as {
      readonly lot: { readonly arbiters: readonly string[] };
    };
    const [first, second] = bench.toSorted(({ person }) => (lot.arbiters.includes(person) ? -1 : 1)) as [
      Person,
      Person,
    ];
    await this.does(first.name, 'POST', '/roles/arbiter/resignation');
    await this.pass();
    await this.does(second.name, 'POST', `${dispute}/opinions`, { finding: 'rejected', reasons: 'They were not.' });
    await this.does(second.name, 'POST', '/roles/arbiter/resignation');
    await this.pass({ days: 4 });
  }

  /** A vote that is sealed for three trustees, two of whom open it after the close. */
  private async sealed(): Promise<void> {
    const proposal = await this.makes('mira', '/proposals', {
      title: 'in confidence',
      prose: 'As told.',
      measure: { kind: 'resolution' },
      privacy: 'sealed',
    });
    await this.does('mira', 'POST', `/proposals/${proposal}/submission`);
    await this.does('zara', 'POST', `/proposals/${proposal}/admission`);
    const keys = ['oren', 'iva', 'goro'].map((trustee) => [trustee, newPrivateKey()] as const);
    for (const [trustee, key] of keys)
      await this.does(trustee, 'POST', `/proposals/${proposal}/trustee-keys`, { key: publicKeyOf(key) });
    await this.does('zara', 'POST', `/proposals/${proposal}/freeze`, {
      trusteeKeys: keys.map(([, key]) => publicKeyOf(key)),
    });
    await this.pass();
    const { body } = await done(this.service.url, 'GET', `/proposals/${proposal}/sealing`, {});
    const { vote, sealing } = body as unknown as { readonly vote: string; readonly sealing: Sealing };
    for (const voter of ['zara', 'oren', 'iva', 'goro']) {
      await this.does(voter, 'PUT', `/proposals/${proposal}/ballot`, {
        choice: await sealBallot(sealing, { vote, voter: this.who(voter).person }, 'yes'),
      });
    }
    await this.pass({ days: 1 });
    for (const [trustee, privateKey] of keys.slice(1))
      await this.does(trustee, 'POST', `/proposals/${proposal}/trustee-keys/release`, { privateKey });
    await this.pass({ days: 2 });
  }

  /** A register that was not the right one, and one that is taken in. */
  private async registered(): Promise<void> {
    for (const how of ['rejection', 'confirmation']) {
      const { import: id } = (await this.brings('zara', '/register/imports', {
        type: 'text/csv',
        content: Buffer.from(`number,name\n${how},${PERSONAL.registered}\n`),
      })) as { import: string };
      if (how === 'rejection')
        await this.does('oren', 'POST', `/register/imports/${id}/${how}`, { reason: 'Of another town.' });
      else
        for (const steward of ['oren', 'iva']) await this.does(steward, 'POST', `/register/imports/${id}/${how}`, {});
      await this.pass();
    }
  }

  /** A roll that lies open, and somebody who is said to be missing, and is put on it. */
  private async objected(): Promise<void> {
    const rules = await this.frozen('in the open', {}, { kind: 'change-rules', rules: { objections: { hours: 1 } } });
    for (const voter of ['zara', 'oren', 'iva', 'goro', 'kaito', 'mira'])
      await this.does(voter, 'PUT', `/proposals/${rules}/ballot`, { choice: 'yes' });
    for (let day = 0; day < 5; day += 1) await this.pass({ days: 1 });
    const path = `/proposals/${await this.draft('whoever is missing', { kind: 'resolution' })}`;
    await this.does('mira', 'POST', `${path}/submission`);
    for (const step of ['admission', 'provisional-roll']) await this.does('zara', 'POST', `${path}/${step}`);
    const objection = await this.makes('kaito', `${path}/objections`, {
      person: this.who('apollo').person,
      says: 'missing',
      grounds: PERSONAL.objected,
    });
    for (const steward of ['zara', 'oren'])
      await this.does(steward, 'POST', `${path}/objections/${objection}/findings`, {
        finding: 'upheld',
        reason: PERSONAL.found,
      });
    await this.pass({ hours: 1 });
    await this.does('zara', 'POST', `${path}/freeze`);
  }

  /** A vote on paper: somebody is marked by mistake, and somebody comes; the paper is counted by two, once the service is back. */
  private async polled(): Promise<void> {
    const proposal = await this.frozen('on paper', {}, { kind: 'resolution' });
    const station = `/proposals/${proposal}/stations/hall`;
    const officers = ['goro', 'kaito'];
    for (const steward of ['zara', 'oren'])
      await this.does(steward, 'PUT', station, {
        name: 'Town hall',
        officers: officers.map((name) => this.who(name).person),
      });
    const voter = `${station}/voters/${this.who('oren').person}`;
    for (const method of ['PUT', 'DELETE', 'PUT'])
      for (const officer of officers) await this.does(officer, method, voter, method === 'PUT' ? {} : undefined);
    await this.does('apollo', 'PUT', `/proposals/${proposal}/provisional-ballot`, {
      choice: 'no',
      grounds: PERSONAL.claimed,
    });
    await this.pass({ days: 1 });
    await this.sleeps({ days: 2 });
    for (const steward of ['zara', 'oren'])
      await this.does(steward, 'POST', `/proposals/${proposal}/claims/${this.who('apollo').person}/findings`, {
        finding: 'upheld',
        reason: 'So it was.',
      });
    const scan = await this.filed('a paper');
    for (const officer of officers)
      await this.does(officer, 'PUT', `${station}/batches/one`, { papers: [{ choice: 'yes', papers: 1 }], scan });
    for (const officer of officers)
      await this.does(officer, 'PUT', `${station}/batches/one/correction`, {
        papers: [{ choice: 'no', papers: 1 }],
        scan,
        reason: 'Read upside down.',
      });
    await this.does('goro', 'POST', `/proposals/${proposal}/canvass/closure`);
    await this.pass({ days: 2 });
  }

  /** Arno gives an address, and has his wishes. */
  private async contact(): Promise<void> {
    const entered = dataOf(await this.does('arno', 'PUT', '/my-page/contact', { address: PERSONAL.address }));
    const code = contactCode(this.service.stores.secrets.key(CONTACT_KEY), entered['contact'] as string);
    await this.does('arno', 'POST', '/my-page/contact/confirmation', { code });
    await this.does('arno', 'PUT', '/my-page/notices', { off: ['vote-opens'] });
    const calendar = await this.makes('arno', '/my-page/calendar/addresses', { label: PERSONAL.device });
    await this.does('arno', 'DELETE', `/my-page/calendar/addresses/${calendar}`);
  }

  /** A vote that is not opened in time: the service slept over it. */
  private async lapse(): Promise<void> {
    await this.frozen('overslept', { opensAt: this.in({ hours: 1 }), closesAt: this.in({ hours: 26 }) });
    await this.sleeps({ days: 2 });
  }

  /** The service does nothing for so long, whatever falls due. */
  private async sleeps(duration: Duration): Promise<void> {
    const { clock } = this.service.stores;
    if (!(clock instanceof SimulatedClock)) throw new Error('the history needs a simulated clock');
    clock.advanceTo(this.in(duration));
    await this.pass();
  }

  private async attempts({ lot, transfer }: { readonly lot: string; readonly transfer: string }): Promise<void> {
    const [meridian, community] = [this.party('meridian'), this.party('community')];
    const denied = [
      await this.refused('merle', '/requests', { party: meridian, lot, purpose: 'Samples' }),
      await this.refused('aurel', `/lots/${lot}/offers/${transfer}/acceptance`, {}),
      await this.refused('kaito', `/lots/${await this.lot(community, community, 'silk')}/offers`, {
        to: meridian,
        passes: 'custody',
      }),
    ];
    if (denied.some((name) => name !== 'DeniedByProtocol')) throw new Error(`refused otherwise: ${denied.join()}`);
  }

  /** @returns the hash of what mira has filed as evidence */
  async filed(text: string): Promise<string> {
    return (
      (await this.brings('mira', '/evidence', { type: 'text/plain', content: Buffer.from(text) })) as { hash: string }
    ).hash;
  }

  private async brings(
    name: string,
    path: string,
    { type, content }: { readonly type: string; readonly content: Buffer },
  ): Promise<unknown> {
    const response = await fetch(this.service.url + path, {
      method: 'POST',
      body: new Uint8Array(content),
      headers: {
        authorization: `Bearer ${this.who(name).token}`,
        'idempotency-key': createHash('sha256').update(content).digest('hex'),
        'content-type': type,
      },
    });
    if (!response.ok) throw new Error(`POST ${path}: ${response.status} ${await response.text()}`);
    return response.json();
  }

  private async sabotage(): Promise<void> {
    const evidence = [await this.filed('a picture of the valve')];
    const sabotage = await this.makes('mira', '/sabotage', {
      facility: this.party('works'),
      statement: PERSONAL.reported,
      evidence,
    });
    await this.does('mira', 'POST', `/sabotage/${sabotage}/evidence`, {
      evidence: [await this.filed('a picture of the saw')],
    });
    await this.does('oren', 'POST', `/sabotage/${sabotage}/corroborations`, { statement: PERSONAL.corroborated });
    await this.does('goro', 'POST', `/sabotage/${sabotage}/corroborations`, {});
  }

  /** Something that everybody sees: gives its position. */
  async sentinel(material: string): Promise<number> {
    const reply = await this.does('kaito', 'POST', '/materials', {
      material,
      name: material,
      productClass: 'reclaimed',
    });
    if (dataOf(reply)['material'] !== material) throw new Error('the material is not in the catalogue');
    return reply.body['position'] as number;
  }
}
