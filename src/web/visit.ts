// A visit is the context of one page request: viewer, language and moment. The whole page is read at one log position.
import type { FastifyRequest } from 'fastify';
import {
  communityView,
  hasLeft,
  readCommunity,
  pickNoticeLanguage,
  readAnyName,
  PUBLIC,
  withPartiesSeenBy,
  type CommunitySeen,
  type CommunityShown,
  type CommunityTables,
  type ListedPerson,
  type NameIndex,
  type PeopleQuery,
} from '#community';
import { documentariesView, listFixedReports, type DocumentaryTables, type ReportRow } from '#chronicle/documentaries';
import { materialCustodyView, type CustodyTables } from '#custody';
import { protocolStatusView, withNamesInTitles, type GovernanceTables } from '#governance';
import { applyAnswers, phoneOf, readCookie, submittedFieldsOf, type SharedPhone } from '#http';
import {
  instantOf,
  maySee,
  msOf,
  defined,
  type Instant,
  type Quantity,
  type Rejection,
  type Role,
  type Unit,
  type Viewer,
  dayOf,
  readsCommunity,
} from '#kernel';
import { matchAcceptedLanguage, type Language } from '#messages';
import { runtimeRejections, type ReaderOf, type Tables, type View } from '#runtime';
import { findRuleLink } from './kit/rules.ts';
import { Formats } from './formats.ts';
import { wordsIn, type Words } from '#web/site/words.ts';

export type { Words };

const THOUSANDFOLD: Partial<Record<Unit, Unit>> = { GRM: 'KGM', KGM: 'TNE', LTR: 'MTQ' };

/** Significant digits. */
const READING_DIGITS = 3;
const SCALE_DIGITS = 5;

const NOT_FOR_THE_NEXT_PERSON = /^\/(phone|sign-in|join|return|letter|search)(\/|$)/;

/** A rejected form, with the input to show again. */
export interface RefusedForm {
  readonly rejection: Rejection;
  readonly typed: ReadonlyMap<string, string>;
  /** What somebody else has just done, if the form was refused because they were faster. */
  readonly overtakenBy?: string | undefined;
}

export interface VisitFacts {
  readonly request: FastifyRequest;
  readonly viewer: Viewer;
  readonly position: number;
  readonly isPast: boolean;
  /** True if the reader chose the past moment by its time, and not by an entry of the record. */
  readonly isTimeChosen?: boolean;
  /** The current time, or the past moment being viewed, in milliseconds since the epoch. */
  readonly now: number;
  /** Undefined for a page that is shown although the community view cannot answer. */
  readonly people: CommunityTables | undefined;
  /** The community's present tables, if `people` may be of the past. */
  readonly peopleToday?: CommunityTables;
  /** The language that the reader has chosen for emails and pages. */
  readonly language: string | null;
  readonly refused: RefusedForm | undefined;
  readonly hasFullDates?: true;
  /** The id of the sign-in that the reader's cookie belongs to. */
  readonly signIn?: string | undefined;
  /** False if people sign in through an external issuer. */
  readonly hasOwnSignIns: boolean;
  readonly sendsEmail: boolean;
  readonly evidenceLimit: number;
  readonly open: (sealed: string) => string | undefined;
  readonly names: NameIndex;
  /** Overrides the look-up of people's and parties' names. */
  readonly nameOf?: (id: string) => string | undefined;
  /** Overrides the look-up of material names in the catalogue. */
  readonly materialName?: ((code: string) => string | undefined) | undefined;
  /** The last log position at a time, in milliseconds since the epoch. */
  readonly positionAt: (time: number) => number;
  readonly read: <T extends Tables>(view: View<T>, position: number | 'present') => Promise<ReaderOf<T>>;
}

export class Visit {
  readonly viewer: Viewer;
  /** The log position at which everything on the page is read. */
  readonly position: number;
  /** True when viewing a past moment. The page is then read-only. */
  readonly isPast: boolean;
  /** The current time, or the past moment being viewed. */
  readonly now: Instant;
  /** Undefined until the community is founded, and in a visit without views. */
  readonly community: CommunityShown | undefined;

  readonly words: Words;
  readonly say: Formats;
  readonly path: string;
  readonly query: Readonly<Record<string, string>>;
  readonly params: Readonly<Record<string, string>>;
  readonly refused: RefusedForm | undefined;
  /** Set while the log is unavailable. What happened after this time may be missing. */
  readonly staleSince: Instant | undefined;
  private readonly facts: VisitFacts;
  private readonly names = new Map<string, string | undefined>();
  private peopleSeen: CommunitySeen | undefined;
  private custody: CustodyTables | undefined;
  /** Only set after the page has read `protocolStatusView` or `materialCustodyView`. */
  governance: GovernanceTables | undefined;
  private documentaries: DocumentaryTables | undefined;

  constructor(facts: VisitFacts) {
    const { request, viewer, position, isPast, now, people, language, refused } = facts;
    this.facts = facts;
    this.viewer = viewer;
    this.position = position;
    this.isPast = isPast;
    this.now = instantOf(now);
    this.community = people && readCommunity(people);
    const accepted = matchAcceptedLanguage(request.headers['accept-language']) ?? null;
    const spoken = pickNoticeLanguage(language, accepted, this.community?.language ?? null);
    this.words = wordsIn(spoken);
    this.say = new Formats(spoken, this.community?.timeZone ?? 'UTC', facts.hasFullDates ? 0 : now);
    this.path = request.url.replace(/\?.*/s, '');
    // If a query parameter is repeated, use its first value.
    this.query = Object.fromEntries(
      applyAnswers(
        Object.entries(request.query).map(([name, value]) => [name, Array.isArray(value) ? value[0] : value]),
      ),
    );
    this.params = request.params;
    this.refused = refused;
    this.staleSince = request.staleSince;
  }

  /**
   * A copy of this visit that reads its views at an earlier log position. People's names are still looked up at the
   * original position.
   */
  atPosition(position: number): Visit {
    return new Visit({ ...this.facts, position });
  }

  /** A copy of this visit whose links lead to the pages of an earlier log position. */
  linkingTo(position: number): Visit {
    return new Visit({ ...this.facts, position, isPast: true, isTimeChosen: false });
  }

  /** The last log position before a time, in milliseconds since the epoch. It is never later than the visit's own. */
  positionBefore(time: number): number {
    return Math.min(this.facts.positionAt(time - 1), this.position);
  }

  /**
   * A copy of this visit for words that must never change. The charter and all names but people's are those of an
   * earlier log position, and every date has its year.
   */
  async asItWasAt(position: number): Promise<Visit> {
    const people = await this.facts.read(communityView, position);
    const { party } = this.limitParties(people);
    const nameOf = (id: string) => party.get(id)?.name ?? this.nameOf(id);
    return new Visit({ ...this.facts, position, people, nameOf, now: 0 });
  }

  /** A copy of this visit for paper, where no day is "today" and every date has its year. */
  withFullDates(): Visit {
    return new Visit({ ...this.facts, hasFullDates: true });
  }

  inLanguage(language: Language): Visit {
    return new Visit({ ...this.facts, language });
  }

  /** A copy of this visit that uses other names, for text that is exported or comes from another community. */
  withNames(nameOf: (id: string) => string, materialName?: VisitFacts['materialName']): Visit {
    return new Visit({ ...this.facts, nameOf, materialName });
  }

  /** A copy of this visit without a signed-in viewer, for text that leaves the service. */
  asVisitor(): Visit {
    const { decisionsArePublic = false, totalsArePublic = false, outflowsArePublic = false } = this.viewer;
    const { decisionsOpenedAt, isKeptToMembers } = this.viewer;
    const kept = defined({ decisionsOpenedAt, isKeptToMembers });
    const viewer = { ...PUBLIC, ...kept, decisionsArePublic, totalsArePublic, outflowsArePublic };
    return new Visit({ ...this.facts, viewer, signIn: undefined });
  }

  /** The community view's tables: members, parties and roles. @throws Rejection ViewLagging in a visit without views */
  get people(): CommunitySeen {
    if (!this.facts.people) throw runtimeRejections.ViewLagging();
    return (this.peopleSeen ??= this.limitParties(this.facts.people));
  }

  /** Every page gets its parties through this, so that none can name one that the reader may not know. */
  private limitParties(tables: CommunityTables): CommunitySeen {
    const { facility, outsider } = this.words.people;
    const { peopleToday = this.facts.people } = this.facts;
    return withPartiesSeenBy(this.viewer, tables, peopleToday, (kind) => (kind === 'facility' ? facility : outsider));
  }

  private async readAt<T extends Tables>(view: View<T>, position: number | 'present'): Promise<ReaderOf<T>> {
    const tables = await this.facts.read(view, position);
    return view.name === communityView.name ? { ...tables, ...this.limitParties(tables as CommunityTables) } : tables;
  }

  /** The origin that the reader used to reach the service, such as `https://commons.example`. */
  get origin(): string {
    return `${this.facts.request.protocol}://${this.facts.request.host}`;
  }

  /** The id of the browser's sign-in. Undefined for a caller who uses a token. */
  get signedInBy(): string | undefined {
    return this.facts.signIn;
  }

  /** Set if several people share the reader's browser. */
  get phone(): SharedPhone | undefined {
    return phoneOf(this.facts.request);
  }

  /** Whether the browser is shared and this request came without the reader's PIN. Its page must show no secret. */
  get lacksPin(): boolean {
    return this.phone !== undefined && !this.phone.hasPin;
  }

  /** Whether the reader can let somebody else sign in on this browser too. */
  get canSharePhone(): boolean {
    return this.facts.hasOwnSignIns && this.signedInBy !== undefined && this.viewer.linked && !this.isPast;
  }

  /** Whether the service is set up to send email. */
  get sendsEmail(): boolean {
    return this.facts.sendsEmail;
  }

  /** The page's path with its query. */
  get url(): string {
    return this.facts.request.url;
  }

  /** Whether the reader can act in one of these roles. Nobody can act on a page of the past. */
  actsAs(...roles: readonly Role[]): boolean {
    return !this.isPast && roles.some((role) => this.viewer.roles.includes(role));
  }

  cookie(name: string): string | undefined {
    return readCookie(this.facts.request, name);
  }

  /** Whether the page's own script asks, and can do with the first of its live parts. */
  get takesLead(): boolean {
    return this.facts.request.headers['biolithic-takes-lead'] !== undefined;
  }

  /** A field of the form submitted with this request, whether or not the form was rejected. */
  submittedField(name: string): string | undefined {
    return submittedFieldsOf(this.facts.request).find(([field]) => field === name)?.[1];
  }

  get submittedNames(): string[] {
    return submittedFieldsOf(this.facts.request).map(([name]) => name);
  }

  /** The texts in the community's language, for what is stored or shared with all members. */
  get communityWords(): Words {
    return wordsIn(pickNoticeLanguage(this.community?.language ?? null));
  }

  /** The largest file that can be filed as evidence, in bytes. */
  get evidenceLimit(): number {
    return this.facts.evidenceLimit;
  }

  /**
   * Reads a view at the visit's position. In `protocolStatusView`, the title of a proposal about a person gets that
   * person's name, if the reader may see it.
   */
  async read<T extends Tables>(view: View<T>): Promise<ReaderOf<T>> {
    const tables = await this.readAt(view, this.position);
    if (view.name === protocolStatusView.name || view.name === materialCustodyView.name) await this.readNames();
    if (view.name !== protocolStatusView.name) return tables;
    return withNamesInTitles(
      tables as GovernanceTables,
      (person) => this.nameOf(person),
      this.say.language,
    ) as ReaderOf<T>;
  }

  /** Reads a view as it is now, even for a page of the past, which must hide what has been withdrawn since. */
  readPresent<T extends Tables>(view: View<T>): Promise<ReaderOf<T>> {
    return this.readAt(view, 'present');
  }

  /**
   * Loads the views that `materialName`, `protocolTitle` and `reports` need. Errors are ignored, because a missing name must
   * not break a page.
   */
  private async readNames(): Promise<void> {
    const readOrUndefined = <T extends Tables>(view: View<T>) =>
      this.facts.read(view, this.position).catch(() => undefined);
    this.custody ??= await readOrUndefined(materialCustodyView);
    this.governance ??= await readOrUndefined(protocolStatusView);
    this.documentaries ??= await readOrUndefined(documentariesView);
  }

  /** The reports whose figures are fixed. Only available after the page has read `materialCustodyView`. */
  get reports(): ReportRow[] {
    return this.documentaries ? listFixedReports(this.documentaries, dayOf(this.say.now, this.say.timeZone)) : [];
  }

  /** A material's name. Only available after the page has read `protocolStatusView` or `materialCustodyView`. */
  materialName(code: string): string | undefined {
    return this.facts.materialName?.(code) ?? this.custody?.material.get(code)?.name;
  }

  /** A protocol's latest title. Only available after the page has read `protocolStatusView` or `materialCustodyView`. */
  protocolTitle(code: string): string | undefined {
    return this.governance && findRuleLink(this.governance, code)?.title;
  }

  /** Decrypts a text. Returns undefined if its key was destroyed. */
  open = (sealed: string): string | undefined => this.facts.open(sealed);

  /**
   * The name of a party or a person. If the reader may not see it, a party gets a stand-in such as "an outside party",
   * and a person undefined. Namesakes are told apart.
   */
  nameOf(id: string): string | undefined {
    if (this.facts.nameOf) return this.facts.nameOf(id);
    if (!this.names.has(id)) this.names.set(id, this.asShown(id, this.plainNameOf(id)));
    return this.names.get(id);
  }

  /** Only those who may see every name learn that somebody has a namesake. */
  private asShown(id: string, name: string | undefined): string | undefined {
    if (name === undefined || !maySee(this.viewer, ['community'])) return name;
    return this.facts.names.markIfNamesake(this.people, id, name);
  }

  /** The name as it was entered, for a field that starts with it. */
  plainNameOf(id: string): string | undefined {
    return this.facts.people && readAnyName(this.people, id, this.viewer, this.open);
  }

  /** Like `nameOf`, but falls back to a generic word for a member. */
  name(id: string): string {
    return this.nameOf(id) ?? this.words.people.member;
  }

  /** Like `name`, but tells members if the person has left. For people who are waited for, or who still count. */
  nameNotingIfLeft(id: string, name = this.name(id)): string {
    return readsCommunity(this.viewer) && hasLeft(this.people, id) ? this.words.people.left({ name }) : name;
  }

  /** Like `name`, but capitalises the fallback for the start of a sentence. */
  capitalisedName(id: string): string {
    const { member, outsider, facility } = this.words.people;
    const name = this.name(id);
    return [member, outsider, facility].includes(name) ? name.replace(/^./, (letter) => letter.toUpperCase()) : name;
  }

  /** Lists the people whose names the reader may see, sorted by name. */
  async listNamedPeople({ keep, ...asked }: PeopleQuery): Promise<ListedPerson[]> {
    const isVisibleAndWanted = (person: string): boolean =>
      maySee(this.viewer, ['community', { person }]) && keep(person);
    const community = { position: this.position, tables: this.people };
    const found = await this.facts.names.find(community, { ...asked, keep: isVisibleAndWanted });
    for (const { person, name } of found) this.names.set(person, this.asShown(person, name));
    return found.map(({ person }) => ({ person, name: this.names.get(person) }));
  }

  /** Formats a quantity for reading, such as `2,150 kg` or `10.4 t`. From 10,000 on, it takes the next larger unit. */
  formatQuantity(quantity: Quantity, largestBeside = 0): string {
    return this.formatRounded(quantity, largestBeside, READING_DIGITS);
  }

  /** Like `formatQuantity`, but keeps the decimals that a scale shows: `120.5 kg`. For one lot or handover. */
  formatWeighed(quantity: Quantity): string {
    return this.formatRounded(quantity, 0, SCALE_DIGITS);
  }

  private formatRounded({ amount, unit }: Quantity, largestBeside: number, digits: number): string {
    const larger = Math.max(Number(amount), largestBeside) >= 10_000 ? THOUSANDFOLD[unit] : undefined;
    const [shown, as] = larger ? [Number(amount) / 1000, larger] : [Number(amount), unit];
    const parts = { amount: this.say.decimal(shown, larger ? READING_DIGITS : digits), isPlural: shown !== 1 };
    return as === 'TNE' ? this.words.shortTonnes(parts) : this.words.units[as](parts);
  }

  /** Formats a time as `tomorrow, 13:00` if it is yesterday, today or tomorrow, and otherwise with its date. */
  formatDayAndTime(at: Instant, say: Formats['end'] = this.say): string {
    const { today, tomorrow, yesterday } = this.words.time;
    const near = new Map([
      [0, today],
      [1, tomorrow],
      [-1, yesterday],
    ]).get(say.daysFromNow(at));
    return near ? near({ clock: say.time(at) }) : say.moment(at);
  }

  /** Like `formatDayAndTime`, but shows midnight as the end of the day: `today, 24:00`. */
  formatDeadline(at: Instant): string {
    return this.formatDayAndTime(at, this.say.end);
  }

  /** The value of `asOf` that leads to the same past moment. A position alone would lose a time that was chosen. */
  get asOf(): string {
    return this.facts.isTimeChosen ? this.now : String(this.position);
  }

  /** Adds `asOf` to a link when viewing the past, so that the reader stays at the same moment, unless it has its own. */
  to(path: string): string {
    if (!this.isPast || /[?&]asOf=/.test(path)) return path;
    return `${path}${path.includes('?') ? '&' : '?'}asOf=${this.asOf}`;
  }

  /** The sign-in URL that returns the user to this page afterwards. On a shared phone, it lists the names. */
  get signInPath(): string {
    if (this.phone) {
      const isPage = this.facts.request.method === 'GET' && !NOT_FOR_THE_NEXT_PERSON.test(this.path);
      const to = isPage ? this.url : this.query['to'];
      return to === undefined ? '/phone' : `/phone?to=${encodeURIComponent(to)}`;
    }
    return this.path === '/' || this.path.startsWith('/sign-in')
      ? '/sign-in'
      : `/sign-in?to=${encodeURIComponent(this.url)}`;
  }

  /** The number of milliseconds until an instant. Negative if it has passed. */
  msUntil(at: Instant): number {
    return msOf(at) - this.say.now;
  }
}
