// Random records of the council's votes, while councillors come and go and its powers change. The rules are stated
// here without the service's help, and it must accept exactly what they allow.
import { expect } from '@jest/globals';
import * as fc from 'fast-check';
import type { Townsperson } from '../../support/person.ts';
import { EVERYTHING, handsOver, openHall, type Hall } from './hall.ts';

const change = fc.record({
  what: fc.constantFrom('resigns', 'resigns', 'recalled', 'leaves', 'elected', 'elected', 'elected', 'powers'),
  /** Picks among the people. */
  n: fc.nat(11),
});
type Change = typeof change extends fc.Arbitrary<infer T> ? T : never;

export const evening = fc.record({
  before: fc.array(change, { maxLength: 2 }),
  daysAgo: fc.integer({ min: 1, max: 4 }),
  /** In the order in which those who met took office. Zara is the first, and records it. */
  marks: fc.array(fc.constantFrom('yes', 'yes', 'yes', 'yes', 'no', 'absent'), { minLength: 8, maxLength: 8 }),
  /** Between the record and the vouching. */
  between: fc.array(change, { maxLength: 1 }),
  leaversFirst: fc.boolean(),
  /** How many of the members never answer. */
  silent: fc.constantFrom(0, 0, 0, 2, 8),
});
export type Evening = typeof evening extends fc.Arbitrary<infer T> ? T : never;

interface Council {
  readonly sitting: readonly Townsperson[];
  readonly hasPowers: boolean;
}

const dayOf = (time: string) => new Date(time).toLocaleDateString('sv', { timeZone: 'Europe/Lisbon' });

class Town {
  readonly h: Hall;
  readonly seen: Set<string>;
  members: readonly Townsperson[];
  private readonly history: (Council & { readonly day: string })[];

  constructor(h: Hall, seen: Set<string>) {
    this.h = h;
    this.seen = seen;
    this.members = h.members;
    this.history = [{ day: '', sitting: h.councillors, hasPowers: true }];
  }

  get today(): Council {
    return this.history.at(-1)!;
  }

  /** That day's last council, or its first if people only left. */
  metOn(day: string): Council {
    const first = this.history.findLast((one) => one.day < day)!;
    const last = this.history.findLast((one) => one.day <= day)!;
    return last.sitting.every((one) => first.sitting.includes(one)) ? { ...last, sitting: first.sitting } : last;
  }

  async undergoes({ what, n }: Change): Promise<void> {
    const { h } = this;
    const { sitting, hasPowers } = this.today;
    if (what === 'powers') {
      await this.membersDecide(handsOver(hasPowers ? ['barriers'] : EVERYTHING));
      return this.becomes({ hasPowers: !hasPowers });
    }
    const among = this.members.filter((one) => sitting.includes(one) !== (what === 'elected'));
    const choice = among.filter((one) => one !== h.zara && one !== h.mara);
    const who = choice[n % choice.length];
    if (!who || (what !== 'elected' && sitting.length <= 2) || (what === 'leaves' && this.members.length <= 7)) return;
    const office = { person: who.id, role: 'steward' };
    if (what === 'elected') await this.membersDecide({ kind: 'grant-role', ...office });
    if (what === 'recalled') await this.membersDecide({ kind: 'recall-role', ...office });
    if (what === 'resigns' || what === 'leaves') await h.resigns(who);
    if (what === 'leaves') {
      await h.does(who, 'POST /membership/resignation');
      this.members = this.members.filter((one) => one !== who);
    }
    this.becomes({ sitting: what === 'elected' ? [...sitting, who] : sitting.filter((one) => one !== who) });
  }

  private becomes(changed: Partial<Council>): void {
    this.history.push({ ...this.today, ...changed, day: dayOf(this.h.in({})) });
  }

  private async membersDecide(measure: object): Promise<void> {
    const { h } = this;
    const proposal = await h.voting('members', measure);
    for (const one of this.members) await h.tries(one, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
    await h.passes({ days: 1 });
    expect(await h.shown(proposal)).toMatchObject({ state: 'enacted' });
  }
}

/** The rule that a record breaks when it is made. */
function faultOf(met: Council, today: Council, yes: readonly Townsperson[], tookPart: readonly Townsperson[]) {
  if (!met.hasPowers) return 'NoPowersThen';
  if (met.sitting.length < 3) return 'CouncilTooSmall';
  if (tookPart.length < 2) return 'TooFewTookPart';
  const isUnchanged =
    met.sitting.length === today.sitting.length && met.sitting.every((one) => today.sitting.includes(one));
  const stayed = yes.filter((one) => today.sitting.includes(one)).length;
  return isUnchanged || (stayed >= 2 && stayed * 2 > today.sitting.length) ? undefined : 'CouncilHasChanged';
}

/** While there is another steward, one alone adds no voter, however often she tries. */
async function checkAdmission({ h, today }: Town): Promise<void> {
  const { id } = await h.applicant('Newcomer');
  const admits = async () => (await h.tries(h.zara, `POST /members/${id}/admission`)).status;
  expect(today.sitting.length).toBeGreaterThan(1);
  expect([await admits(), await admits()]).toEqual([200, 409]);
  expect(await h.reads(h.zara, `/members/${id}`)).toMatchObject({ status: 'applied', supportedBy: [h.zara.id] });
}

async function holds(town: Town, { before, daysAgo, marks, between, leaversFirst, silent }: Evening): Promise<void> {
  const { h, seen } = town;
  if (!town.today.hasPowers) await town.undergoes({ what: 'powers', n: 0 });
  const proposal = await h.admitted('council');
  for (const one of before) await town.undergoes(one);
  const heldOn = dayOf(h.in({ days: -daysAgo }));
  const [met, then, at] = [town.metOn(heldOn), town.today, `/proposals/${proposal}/council-vote`];
  const yes = met.sitting.filter((_, n) => marks[n] === 'yes');
  const tookPart = met.sitting.filter((_, n) => marks[n] !== 'absent');
  const votes = met.sitting.map(({ id }, n) => ({ person: id, vote: marks[n] }));
  const session = await h.metOnPaper(heldOn);
  const { status, body } = await h.tries(h.zara, `POST ${at}`, { session, textRevision: 1, votes });
  const fault = then.hasPowers || !met.hasPowers ? faultOf(met, then, yes, tookPart) : 'NotForCouncil';
  expect(status < 400 ? undefined : body['name']).toBe(fault);
  if (fault) {
    seen.add(fault);
    return void (await h.passes({ days: 2 }));
  }

  for (const one of between) await town.undergoes(one);
  await checkAdmission(town);
  const witnesses = tookPart.filter((one) => one === h.zara);
  const isMajority = (of: readonly Townsperson[]) =>
    witnesses.filter((one) => yes.includes(one) && of.includes(one)).length * 2 > of.length;
  const counts = () => witnesses.length >= 2 && isMajority(met.sitting) && isMajority(then.sitting);
  const rank = (one: Townsperson) => Number(then.sitting.includes(one) === leaversFirst);
  for (const one of h.members.toSorted((a, b) => rank(a) - rank(b)).slice(silent)) {
    if (counts() || witnesses.includes(one) || (met.sitting.includes(one) && !yes.includes(one))) continue;
    const answer = await h.tries(one, `POST ${at}/confirmation`, { record: body['id'] });
    expect(answer.status < 400).toBe(town.today.hasPowers && town.members.includes(one) && yes.includes(one));
    if (answer.status < 400) witnesses.push(one);
    else if (yes.includes(one)) seen.add(`vouching ${String(answer.body['name'])}`);
  }
  await h.passes({ days: 3 });
  const { state, certificate } = await h.shown(proposal);
  expect(state === 'enacted').toBe(counts());
  if (!counts()) return void seen.add(witnesses.length >= 2 ? 'two were too few' : 'unconfirmed');
  expect(certificate).toMatchObject({ roll: met.sitting.length, yes: yes.length });
  seen.add(witnesses.every((one) => town.today.sitting.includes(one)) ? 'enacted' : 'a leaver vouched');
}

export async function playEvenings(evenings: readonly Evening[], seen: Set<string>): Promise<void> {
  const h = await openHall();
  try {
    await h.carries('members', { kind: 'change-rules', rules: { admission: 2 } });
    await h.passes({ days: 5 });
    const town = new Town(h, seen);
    for (const one of evenings) await holds(town, one);
  } finally {
    await h.close();
  }
}

const votes = (marks: string, more: Partial<Evening> = {}): Evening => ({
  before: [],
  daysAgo: 1,
  marks: marks.split(' ') as Evening['marks'],
  between: [],
  leaversFirst: true,
  silent: 0,
  ...more,
});
const twice = (what: Change['what']): Change[] => [0, 0].map((n) => ({ what, n }));

/** Two invent the others' Yes, two who were recalled vouch for the others' Yes, a survivor revives an old majority, and powers come too late. */
export const FORGERIES: Evening[] = [
  votes('yes yes yes yes yes', { silent: 8 }),
  votes('absent yes yes yes yes', { before: twice('recalled'), daysAgo: 3 }),
  votes('yes yes no', { before: twice('elected'), daysAgo: 3 }),
  votes('yes yes yes no no', { before: twice('resigns') }),
  votes('yes yes yes', { between: [{ what: 'powers', n: 0 }] }),
  votes('yes yes yes'),
  votes('yes yes no', { between: [{ what: 'resigns', n: 0 }] }),
  votes('yes yes yes', { before: [{ what: 'elected', n: 0 }], daysAgo: 1 }),
  votes('absent yes yes', { between: [{ what: 'leaves', n: 0 }] }),
];
