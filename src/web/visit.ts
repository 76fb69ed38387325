// A visit: who looks at a page, at which moment, in which language. All that a page shows is as of one position of the log.
import type { FastifyRequest } from 'fastify';
import {
  communityShown,
  languageOf,
  nameOfAnybody,
  PUBLIC,
  type CommunityShown,
  type CommunityTables,
} from '#community';
import { materialCustody, type CustodyTables } from '#custody';
import { protocolStatus, withNames, type GovernanceTables } from '#governance';
import { cookieIn, typedIn } from '#http';
import { instantOf, maySee, msOf, type Instant, type Quantity, type Rejection, type Viewer } from '#kernel';
import type { ReaderOf, Tables, View } from '#runtime';
import { ruleNamed } from './kit/rules.ts';
import type { Listed, NameIndex, PeopleAsked } from './name-index.ts';
import { Speech } from './speech.ts';
import { WORDS, type Words } from './words/index.ts';

/** A form that was refused, and comes back with what was typed. */
export interface RefusedForm {
  readonly rejection: Rejection;
  readonly typed: ReadonlyMap<string, string>;
}

export interface VisitFacts {
  readonly request: FastifyRequest;
  readonly viewer: Viewer;
  readonly position: number;
  readonly isPast: boolean;
  /** ms */
  readonly now: number;
  readonly people: CommunityTables;
  /** That the reader has chosen for letters and pages. */
  readonly language: string | null;
  readonly refused: RefusedForm | undefined;
  /** The sign-in by whose cookie the reader comes. */
  readonly signIn?: string | undefined;
  readonly evidenceLimit: number;
  readonly open: (sealed: string) => string | undefined;
  readonly names: NameIndex;
  /** Replaces the names that the reader knows. */
  readonly nameOf?: (id: string) => string;
  /** Replaces the names in the catalogue. */
  readonly materialName?: ((code: string) => string | undefined) | undefined;
  readonly read: <T extends Tables>(view: View<T>, position: number) => Promise<ReaderOf<T>>;
}

export class Visit {
  readonly viewer: Viewer;
  /** Of the log, which everything on the page is as of. */
  readonly position: number;
  /** Whether a moment that has passed is read: then nothing can be changed. */
  readonly isPast: boolean;
  /** When that is. */
  readonly now: Instant;
  /** undefined before the founding. */
  readonly community: CommunityShown | undefined;
  /** Tables of the community's view: members, parties, roles. */
  readonly people: CommunityTables;
  readonly words: Words;
  readonly say: Speech;
  readonly path: string;
  readonly query: Readonly<Record<string, string | undefined>>;
  readonly params: Readonly<Record<string, string>>;
  readonly refused: RefusedForm | undefined;
  private readonly facts: VisitFacts;
  private readonly names = new Map<string, string | undefined>();
  private custody: CustodyTables | undefined;
  private governance: GovernanceTables | undefined;

  constructor(facts: VisitFacts) {
    const { request, viewer, position, isPast, now, people, language, refused } = facts;
    this.facts = facts;
    this.viewer = viewer;
    this.position = position;
    this.isPast = isPast;
    this.now = instantOf(now);
    this.people = people;
    this.community = communityShown(people);
    const accepted = (request.headers['accept-language'] ?? '')
      .split(',')
      .map((one) => one.split(';', 1)[0]?.trim() ?? '');
    const spoken = languageOf(language, ...accepted, this.community?.language ?? null);
    this.words = WORDS[spoken];
    this.say = new Speech(spoken, this.community?.timeZone ?? 'UTC', now);
    this.path = request.url.split('?', 1)[0] as string;
    // Of a name that comes twice, the first.
    this.query = Object.fromEntries(
      Object.entries(request.query as Record<string, string | string[]>).map(([name, value]) => [
        name,
        Array.isArray(value) ? value[0] : value,
      ]),
    );
    this.params = request.params as Record<string, string>;
    this.refused = refused;
  }

  /** The same visit, reading its views at an earlier position. People keep the names that they have at this one. */
  at(position: number): Visit {
    return new Visit({ ...this.facts, position });
  }

  /** The same visit with other names, for text that leaves the service or comes from another. */
  naming(nameOf: (id: string) => string, materialName?: VisitFacts['materialName']): Visit {
    return new Visit({ ...this.facts, nameOf, materialName });
  }

  /** The same moment and language as somebody who is not signed in sees it, for text that leaves the service. */
  asVisitor(): Visit {
    return new Visit({ ...this.facts, viewer: PUBLIC, signIn: undefined });
  }

  /** Where the reader has reached the service: `https://commons.example`. */
  get origin(): string {
    return `${this.facts.request.protocol}://${this.facts.request.host}`;
  }

  /** The sign-in of the browser that asks; undefined for who comes with a token. */
  get signedInBy(): string | undefined {
    return this.facts.signIn;
  }

  cookie(name: string): string | undefined {
    return cookieIn(this.facts.request, name);
  }

  /** A field of the form that this request brought, whether or not it was refused. */
  sent(name: string): string | undefined {
    return typedIn(this.facts.request).find(([field]) => field === name)?.[1];
  }

  /** The largest file that can be filed as evidence, in bytes. */
  get evidenceLimit(): number {
    return this.facts.evidenceLimit;
  }

  /** Another view, as of the visit's position. Proposals about a person come with the name, if the reader may know it. */
  async read<T extends Tables>(view: View<T>): Promise<ReaderOf<T>> {
    const tables = await this.facts.read(view, this.position);
    if (view.name === protocolStatus.name || view.name === materialCustody.name) await this.readNames();
    if (view.name !== protocolStatus.name) return tables;
    return withNames(tables as GovernanceTables, (person) => this.nameOf(person), this.say.language) as ReaderOf<T>;
  }

  /** Clauses hold codes, and these two views know the names. A page does not fail for want of a name. */
  private async readNames(): Promise<void> {
    const ifThere = <T extends Tables>(view: View<T>) => this.facts.read(view, this.position).catch(() => undefined);
    this.custody ??= await ifThere(materialCustody);
    this.governance ??= await ifThere(protocolStatus);
  }

  /** A material's name, once the page has read proposals or lots. */
  materialName(code: string): string | undefined {
    return this.facts.materialName?.(code) ?? this.custody?.material.get(code)?.name;
  }

  /** A protocol's latest title, likewise. */
  protocolTitle(code: string): string | undefined {
    return this.governance && ruleNamed(this.governance, code)?.title;
  }

  /** Opens a sealed text; undefined when its key was destroyed. */
  open = (sealed: string): string | undefined => this.facts.open(sealed);

  /** Name of a party or a person, as far as the reader may know it. */
  nameOf(id: string): string | undefined {
    if (this.facts.nameOf) return this.facts.nameOf(id);
    if (!this.names.has(id)) this.names.set(id, nameOfAnybody(this.people, id, this.viewer, this.open));
    return this.names.get(id);
  }

  /** The same, with a word for who is not named. */
  name(id: string): string {
    return this.nameOf(id) ?? this.words.people.member;
  }

  /** The same, to begin a sentence with. */
  nameFirst(id: string): string {
    return this.nameOf(id) ?? this.words.people.member.replace(/^./, (letter) => letter.toUpperCase());
  }

  /** People in the order of their names, as far as the reader may know these. */
  async peopleNamed({ keep, ...asked }: PeopleAsked): Promise<Listed[]> {
    const isKept = (person: string): boolean => maySee(this.viewer, ['community', { person }]) && keep(person);
    const community = { position: this.position, tables: this.people };
    const found = await this.facts.names.find(community, { ...asked, keep: isKept });
    for (const { person, name } of found) this.names.set(person, name);
    return found;
  }

  /** `4.3 tonnes`. */
  amount({ amount, unit }: Quantity): string {
    const isHeavy = unit === 'KGM' && Number(amount) >= 1000;
    const [shown, as] = isHeavy ? [Number(amount) / 1000, 'TNE' as const] : [Number(amount), unit];
    return this.words.units[as](this.say.decimal(shown), shown !== 1);
  }

  /** `tomorrow, 13:00`, or the day. */
  when(at: Instant, say: Speech['end'] = this.say): string {
    const { today, tomorrow, yesterday } = this.words.time;
    const near = new Map([
      [0, today],
      [1, tomorrow],
      [-1, yesterday],
    ]).get(say.daysFromNow(at));
    return near ? near(say.time(at)) : say.moment(at);
  }

  /** The same for a deadline: `today, 24:00`. */
  deadline(at: Instant): string {
    return this.when(at, this.say.end);
  }

  /** An address as of the moment that is read. */
  to(path: string): string {
    return this.isPast ? `${path}${path.includes('?') ? '&' : '?'}asOf=${this.position}` : path;
  }

  /** Where somebody signs in who wants to go on with this page. */
  get signInPath(): string {
    return this.path === '/' || this.path.startsWith('/sign-in')
      ? '/sign-in'
      : `/sign-in?to=${encodeURIComponent(this.facts.request.url)}`;
  }

  /** ms until an instant; negative when it has passed. */
  until(at: Instant): number {
    return msOf(at) - this.say.now;
  }
}
