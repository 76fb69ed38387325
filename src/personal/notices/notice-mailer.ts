// Sends pending notices by email and records the results. It has an obligation runner of its own, which calls it as if
// it were the command executor. That way a slow mail server cannot delay other scheduled work, such as closing a vote.
import { hash } from 'node:crypto';
import { setImmediate as turn } from 'node:timers/promises';
import { casesView } from '#history/cases';
import { readCommunity, communityView, deriveContactCode, CONTACT_KEY, pickNoticeLanguage } from '#community';
import { loansView, materialCustodyView } from '#custody';
import { callsView } from '#defence/calls-for-help';
import { gatheringsView } from '#defence/gatherings';
import { incidentsView } from '#defence/incidents';
import { responseView } from '#defence/response';
import { delegationsView, disputesView, protocolStatusView, sessionsView, withNamesInTitles } from '#governance';
import { after, derivedId, instantOf, msOf, SYSTEM_ACTOR, type Clock, type Duration, type Instant } from '#kernel';
import {
  MailUnavailable,
  type CommandExecutor,
  type Delivery,
  type Mail,
  type Secrets,
  type Submission,
  type Views,
} from '#runtime';
import type { AddressedNotice } from './addressed-notice.ts';
import { addressNotice, type NoticeTables } from './addressing.ts';
import { composeNoticeEmail, type SiteInfo } from './letters.ts';
import { MailOutage, type Attempt } from './mail-outage.ts';
import type { HoldPost, RecordNotice } from './notice.commands.ts';
import {
  ENDINGS,
  isBindingNotice,
  isRecordedPerPerson,
  isSummons,
  letterIdOf,
  type NoticeKind,
  type PendingNotice,
} from './notice.ts';
import { noticesView } from './notices.view.ts';
import { batchRecipients, countUnreachable, recipientAddressOf } from './recipients.ts';
import { unsubscribeTokenOf } from './unsubscribing.ts';

export interface NoticeMailerParts {
  readonly executor: Pick<CommandExecutor, 'execute' | 'commandNamed' | 'folds'>;
  readonly views: Views;
  /** Reads who has alerts at a log position. It is passed in because alerts are built on notices. */
  readonly readAlerts: (position: number) => Promise<NoticeTables['alerts']>;
  readonly log: { head(): { readonly position: number } };
  readonly secrets: Pick<Secrets, 'open' | 'key'>;
  readonly mail: Mail;
  readonly clock: Clock;
  /** The base URL for links, without a trailing slash. */
  readonly site: { readonly url: string };
  /** Called for each email that was tried. */
  readonly written?: (attempt: Attempt, isOutage: boolean) => void;
  /** A unique id for this process, used for the lease on sending email. Absent if there are no other replicas. */
  readonly replica?: string;
}

/** Progress is recorded after at most this many emails, which limits how many are sent twice after a crash. */
const MAX_PER_ROUND = 250;
/** The longest time to send emails before recording progress. */
const MAX_ROUND_MS = 30_000;
/** The delays before each retry of a deferred email. After the last one, it counts as failed. */
const RETRY_DELAYS: readonly Duration[] = [{ minutes: 5 }, { minutes: 30 }, { hours: 3 }, { hours: 12 }];
const OUTAGE_RETRY_DELAY: Duration = { minutes: 1 };
const LEASE_DURATION: Duration = { minutes: 3 };
const LEASE_RENEWAL_MARGIN_MS = 90_000;

/**
 * For these kinds of notice, no later event is sure to discharge the obligation. So the mailer must write a record
 * even when the notice has become obsolete, or the obligation would stay open for ever.
 */
const NEVER_OTHERWISE_DISCHARGED: readonly NoticeKind[] = [
  'result',
  'ruling',
  'token',
  'confirmation',
  'delegate-gone',
  'session-off',
  'objection',
  'council-vote',
  'alarm',
  'loan-due',
  'gathering-moved',
  ...ENDINGS,
];

type SendResult =
  | (Delivery & { readonly letter: string })
  | { readonly outcome: 'unavailable'; readonly error: MailUnavailable }
  | { readonly outcome: 'nowhere' };

/** The results of one round of sending. */
interface Round {
  sent: number;
  readonly served: RecordNotice['served'][number][];
  readonly failed: RecordNotice['failed'][number][];
  readonly deferred: string[];
  /** Set if the round stopped early: a notice that resumes with the first person not yet emailed. */
  left?: { readonly owed: PendingNotice; readonly due?: Instant };
}

const hasBegun = (owed: PendingNotice): boolean => owed.after !== undefined || owed.hasToldFirst === true;
const countAttempts = ({ sent, failed, deferred }: Round): number => sent + failed.length + deferred.length;
const hasNoAttempts = (round: Round): boolean => countAttempts(round) === 0;

export class NoticeMailer {
  readonly outage: MailOutage;
  private readonly parts: NoticeMailerParts;
  private stopping = false;
  private heldUntil = 0;
  private holds = 0;

  constructor(parts: NoticeMailerParts) {
    this.parts = parts;
    this.outage = new MailOutage(parts.mail);
  }

  /** Required by the executor's interface. The mailer needs no command object, so it returns the body unchanged. */
  readonly commandNamed = (_name: string, body: object): object => body;

  /** Lets the current batch finish and be recorded, and starts no more. */
  stop(): void {
    this.stopping = true;
  }

  /**
   * Sends one round of a notice, and records the results.
   * @returns the log position of the record. If there was nobody to email, nothing is recorded and it is 0. The
   * obligation then stays open until the notice is obsolete.
   * @throws MailUnavailable if nothing could be sent
   * @throws Rejection
   */
  async execute({
    command,
    commandId,
  }: Pick<Submission, 'command' | 'commandId'>): Promise<{ readonly position: number }> {
    const { notice, owed } = command as { readonly notice: string; readonly owed: PendingNotice };
    await this.renewLease();
    const { clock, mail, executor } = this.parts;
    const tables = await this.readTables();
    const about = addressNotice(owed, tables, instantOf(clock.now()));
    const round: Round = about
      ? await this.sendRound(owed, about, tables)
      : { sent: 0, served: [], failed: [], deferred: [] };
    if (about?.again) round.left = { owed, due: about.again };
    const isResumed = hasBegun(owed) || owed.tries !== undefined;
    // The summons to an emergency session is recorded even if it reaches nobody, along with how many members have no
    // address.
    const unaddressed = about && isSummons(owed.kind) && !isResumed ? await countUnreachable(about, tables) : undefined;
    if (
      hasNoAttempts(round) &&
      !round.left &&
      !isResumed &&
      !unaddressed &&
      (about || !NEVER_OTHERWISE_DISCHARGED.includes(owed.kind))
    )
      return { position: 0 };
    const body: RecordNotice = {
      notice,
      kind: owed.kind,
      subject: owed.subject,
      by: mail.kind,
      sent: round.sent,
      served: isRecordedPerPerson(owed.kind) || owed.kind === 'alarm' ? round.served : [],
      failed: round.failed,
      ...(unaddressed === undefined ? {} : { unaddressed }),
      rest: this.buildFollowUps(notice, owed, round),
    };
    return executor.execute({ command: executor.commandNamed('RecordNotice', body), actor: SYSTEM_ACTOR, commandId });
  }

  /** False if emails are only written to files, or the mail server is known to be out. */
  get reachesPeople(): boolean {
    return this.parts.mail.kind !== 'file' && !this.outage.cause;
  }

  private async readTables(): Promise<NoticeTables> {
    const { views, log, executor } = this.parts;
    const { position } = log.head();
    const at = { asOf: position, waitFor: position };
    const [
      community,
      governance,
      custody,
      loans,
      delegations,
      disputes,
      cases,
      incidents,
      responses,
      calls,
      gatherings,
      notices,
      sessions,
    ] = await Promise.all([
      views.read(communityView, at),
      views.read(protocolStatusView, at),
      views.read(materialCustodyView, at),
      views.read(loansView, at),
      views.read(delegationsView, at),
      views.read(disputesView, at),
      views.read(casesView, at),
      views.read(incidentsView, at),
      views.read(responseView, at),
      views.read(callsView, at),
      views.read(gatheringsView, at),
      views.read(noticesView, at),
      views.read(sessionsView, at),
    ]);
    const nameOf = (person: string): string | undefined => {
      const name = community.tables.person.get(person)?.name;
      return name ? this.parts.secrets.open(name) : undefined;
    };
    return {
      community: community.tables,
      // Put people's names into generated proposal titles. That is safe, because emails about proposals go to members.
      governance: withNamesInTitles(governance.tables, nameOf),
      nameOf,
      custody: custody.tables,
      loans: loans.tables,
      delegations: delegations.tables,
      disputes: disputes.tables,
      cases: cases.tables,
      incidents: incidents.tables,
      responses: responses.tables,
      calls: calls.tables,
      gatherings: gatherings.tables,
      notices: notices.tables,
      alerts: await this.parts.readAlerts(position),
      sessions: sessions.tables,
      mailWorks: this.reachesPeople,
      load: (fold, stream) => executor.folds.load(fold, stream, true).state,
    };
  }

  private async sendRound(owed: PendingNotice, about: AddressedNotice, tables: NoticeTables): Promise<Round> {
    const { clock } = this.parts;
    const round: Round = { sent: 0, served: [], failed: [], deferred: [] };
    const began = clock.monotonic();
    for (const { persons, from } of batchRecipients(owed, about, tables)) {
      if (this.stopping && hasNoAttempts(round)) throw new MailUnavailable('the service stops');
      if (
        !hasNoAttempts(round) &&
        (this.stopping || countAttempts(round) >= MAX_PER_ROUND || clock.monotonic() - began > MAX_ROUND_MS)
      )
        return { ...round, left: { owed: from } };
      const written = await Promise.all(persons.map((person) => this.sendTo(person, owed, about, tables)));
      const tried = written.filter((one) => one.outcome !== 'nowhere');
      const stage = round.sent === 0 && !hasBegun(owed) ? 'first' : 'later';
      const outage = await this.outage.judge(tried, owed.tries === undefined ? stage : 'retry');
      for (const one of tried) this.parts.written?.(one, outage !== undefined);
      if (outage) {
        if (hasNoAttempts(round)) throw outage;
        return { ...round, left: { owed: from, due: this.instantAfter(OUTAGE_RETRY_DELAY) } };
      }
      persons.forEach((person, index) => this.tallyResult(round, owed, person, written[index] as SendResult, tables));
      await turn();
    }
    return round;
  }

  private tallyResult(
    round: Round,
    { kind, tries = 0 }: PendingNotice,
    person: string,
    written: SendResult,
    { notices }: NoticeTables,
  ): void {
    const row = notices.contact.get(person);
    const contact = (kind === 'confirmation' ? row?.awaiting : row?.contact) ?? undefined;
    const addFailure = (cause: string, of?: string): void =>
      void round.failed.push({ person, cause, ...(of === undefined ? {} : { contact: of }) });
    if (written.outcome === 'sent') {
      round.sent += 1;
      round.served.push({ person, letter: written.letter });
    } else if (written.outcome === 'refused') addFailure(written.cause, contact);
    else if (written.outcome === 'nowhere') {
      if (isRecordedPerPerson(kind)) addFailure(row?.state === 'refused' ? 'AddressRefused' : 'NoAddress');
    } else if (tries < RETRY_DELAYS.length) round.deferred.push(person);
    // The retries are used up. Record a failure but keep using the address, because the mail server never rejected it.
    else addFailure(written.outcome === 'deferred' ? written.cause : 'Unavailable');
  }

  private async sendTo(
    person: string,
    owed: PendingNotice,
    about: AddressedNotice,
    { notices, community }: NoticeTables,
  ): Promise<SendResult> {
    const { secrets, mail, site } = this.parts;
    const row = notices.contact.get(person);
    const shown = readCommunity(community);
    const sealed = row && recipientAddressOf(row, owed, about);
    if (!row || !shown || sealed === undefined) return { outcome: 'nowhere' };
    const to = this.decryptAddress(sealed);
    if (to === undefined) return { outcome: 'nowhere' };
    if (to instanceof MailUnavailable) return { outcome: 'unavailable', error: to };
    const place: SiteInfo = { timeZone: shown.timeZone, url: site.url };
    const language = pickNoticeLanguage(row.language, shown.language);
    const contact = owed.kind === 'confirmation' ? row.awaiting : row.contact;
    const key = secrets.key(CONTACT_KEY);
    const letter = letterIdOf(owed, contact ?? '');
    const code = owed.kind === 'confirmation' ? deriveContactCode(key, contact ?? '') : '';
    const leaving =
      owed.kind === 'confirmation' || isBindingNotice(owed.kind)
        ? {}
        : { unsubscribe: `${site.url}/unsubscriptions/${unsubscribeTokenOf(key, letter)}` };
    try {
      return {
        letter,
        ...(await mail.send({
          id: letter,
          to,
          language,
          ...leaving,
          ...composeNoticeEmail(owed.kind, about.facts, language, place, { code, ...leaving }),
        })),
      };
    } catch (error) {
      if (error instanceof MailUnavailable) return { outcome: 'unavailable', error };
      throw error;
    }
  }

  /**
   * Decrypts an address. Returns undefined if the person's key was destroyed. If the key is missing or damaged, the
   * error is returned instead of thrown, so that it does not block everybody else's email.
   */
  private decryptAddress(sealed: string): string | undefined | MailUnavailable {
    try {
      return this.parts.secrets.open(sealed);
    } catch (error) {
      return new MailUnavailable((error as Error).name);
    }
  }

  /** The follow-up obligations: the unsent rest of the notice, and a retry of the deferred emails. */
  private buildFollowUps(
    notice: string,
    { tries = 0, after: _after, ...owed }: PendingNotice,
    { left, deferred }: Round,
  ): RecordNotice['rest'] {
    const again = RETRY_DELAYS[tries];
    const rest: RecordNotice['rest'][number][] = left ? [{ notice, ...left }] : [];
    if (deferred.length === 0 || !again) return rest;
    const key = `${notice}.${hash('sha256', [tries, ...deferred].join(' ')).slice(0, 12)}`;
    return [
      ...rest,
      { notice: key, due: this.instantAfter(again), owed: { ...owed, persons: deferred, tries: tries + 1 } },
    ];
  }

  private instantAfter(time: Duration): Instant {
    return after(instantOf(this.parts.clock.now()), time);
  }

  /** Takes or renews the lease on sending email, if there are other replicas. @throws Rejection PostHeldElsewhere */
  private async renewLease(): Promise<void> {
    const { replica, clock, executor } = this.parts;
    if (replica === undefined || this.heldUntil - clock.now() > LEASE_RENEWAL_MARGIN_MS) return;
    const body: HoldPost = { by: replica, until: this.instantAfter(LEASE_DURATION) };
    await executor.execute({
      command: executor.commandNamed('HoldPost', body),
      actor: SYSTEM_ACTOR,
      commandId: derivedId(replica, String((this.holds += 1))),
    });
    this.heldUntil = msOf(body.until);
  }
}
