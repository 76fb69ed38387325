// Restores access for a member who has lost all their devices. One steward issues a link, a second person confirms who
// they are, and after the charter's wait the new device takes over.
import { Controller, Inject, Optional, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import {
  listAnnouncedRelinkings,
  listLostDeviceRelinkings,
  listRelinkingsAwaiting,
  relinkingOf,
  INVITATION_KEY,
  recoveryLinkPath,
  availableMemberActions,
  availableRelinkingActions,
  type RelinkingShown,
} from '#community';
import { assertMembersOnly } from '#community/directory/viewer.ts';
import { ClaimPerson, ConfirmRelinking, MoveRelinking, StopRelinking } from '#community/people/relinking.commands.ts';
import { SignIn } from '#community/people/sign-in.commands.ts';
import {
  Acting,
  BrowserSessions,
  Command,
  Commands,
  ForLinkedPersons,
  LocalIssuer,
  LogReader,
  NOBODY,
  notFound,
  Obligations,
  OpenIdIssuer,
  Public,
  PublicUrl,
  Secrets,
  SeeOther,
  ServiceClock,
  type Html,
} from '#http';
import { Disclosures } from '#community/people/disclosures.service.ts';
import { Standing } from '#community/people/standing.service.ts';
import { derivedId, instantOf, personIdOf } from '#kernel';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { listAwaitingRecognition } from '../register/recognising.ts';
import { ConfirmIdentitiesPage } from '../register/recognising.page.tsx';
import { findPendingClaim } from './pending-claim.ts';
import { shareableOriginOf } from './shareable-origin.ts';
import { ComeBack, RelinkHere } from './relinking.form.ts';
import { RelinkingLinkPage, RelinkingsPage, RecoverAccessPage, StartRelinkingPage } from './relinking.page.tsx';
import { asNewIdentity, BrowserSignIns } from '../phones/browser-sign-ins.ts';

const PATH = '/relinkings';
const MAX_ROWS = 200;

/** The relinkings that the reader may see as an officer, as the person concerned, or because they can confirm them. */
function listConfidentialRelinkings({ people, viewer, now }: Visit): readonly RelinkingShown[] {
  const rows = listLostDeviceRelinkings(people, viewer, MAX_ROWS);
  if (viewer.person === undefined || viewer.roles.includes('steward')) return rows;
  return withRelinkingsOf(
    people,
    rows,
    listRelinkingsAwaiting(people, { ...viewer, person: viewer.person }, now, MAX_ROWS),
  );
}

const withRelinkingsOf = (people: Visit['people'], rows: readonly RelinkingShown[], persons: readonly string[]) => [
  ...rows,
  ...persons
    .filter((one) => !rows.some(({ person }) => person === one))
    .flatMap((one) => relinkingOf(people, one) ?? []),
];

/**
 * Returns the id of the member whose identity the steward has just confirmed (from `?confirmed=`), if that member
 * already has access.
 */
function findJustConfirmedMember({ query: { confirmed }, people, viewer }: Visit): string | undefined {
  if (typeof confirmed !== 'string' || !viewer.roles.includes('steward')) return undefined;
  return people.member.get(confirmed)?.onPaper === false && !people.relinking.get(confirmed) ? confirmed : undefined;
}

@Controller()
export class RelinkingPages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly visits: Visits,
    private readonly pages: Pages,
    private readonly log: LogReader,
    private readonly obligations: Obligations,
    private readonly secrets: Secrets,
    private readonly site: PublicUrl,
    private readonly issuer: LocalIssuer,
    private readonly browsers: BrowserSessions,
    private readonly signIns: BrowserSignIns,
    private readonly standing: Standing,
    private readonly clock: ServiceClock,
    private readonly disclosures: Disclosures,
    @Optional() @Inject(OpenIdIssuer) private readonly account?: OpenIdIssuer,
  ) {}

  @Page('relinkings')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const { people, viewer, words } = visit;
    if (viewer.person === undefined) assertMembersOnly(viewer);
    const confidential = listConfidentialRelinkings(visit);
    const announced = listAnnouncedRelinkings(people, viewer, MAX_ROWS).map(({ person }) => person);
    const rows = withRelinkingsOf(people, confidential, announced);
    const answers = listAwaitingRecognition(visit, { ...viewer, person: viewer.person as string });
    const told = [...answers.waiting, ...answers.own];
    await this.disclosures.record(
      viewer,
      'relinking',
      [...confidential, ...told].map(({ person }) => person),
    );
    const confirmed = findJustConfirmedMember(visit);
    if ((told.length > 0 || confirmed !== undefined) && visit.query['lost'] === undefined) {
      const lost = rows.filter(({ person }) => !told.some((one) => one.person === person)).length;
      const main = ConfirmIdentitiesPage({ visit, seen: answers, lost, confirmed });
      return this.pages.show(visit, { title: words.register.recognise.title, main });
    }
    return this.pages.show(visit, {
      title: words.standing.relinking.title,
      main: RelinkingsPage({ visit, rows }),
    });
  }

  /** Shows the recovery link to the steward who started the relinking. Any other steward can start one. */
  @Page('persons/:person/relinking')
  async link(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, params, people, words, now } = visit;
    const person = params['person'] ?? '';
    const relinking = relinkingOf(people, person);
    const isOpen = relinking !== null && availableRelinkingActions(people, viewer, relinking, now).show;
    const path = isOpen
      ? recoveryLinkPath(this.log, this.secrets.key(INVITATION_KEY), person, relinking.movedBy)
      : undefined;
    if (path === undefined && !visit.isPast && availableMemberActions(people, viewer, person, undefined).relink)
      return this.pages.show(visit, {
        title: words.standing.relinking.title,
        main: StartRelinkingPage({ visit, person }),
      });
    const url = shareableOriginOf(visit.origin, this.site) + (path ?? notFound('relinking', person));
    return this.pages.show(visit, {
      title: words.standing.relinking.title,
      alone: true,
      scripts: ['share'],
      main: RelinkingLinkPage({ visit, person, url }),
    });
  }

  @Form('persons/:person/relinking', 'all')
  @ForLinkedPersons()
  move(@Command(MoveRelinking) command: MoveRelinking, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/persons/${command.person}/relinking`);
  }

  /** Makes the link and opens it on this phone, for a member who is standing next to the steward. */
  @Form('persons/:person/relinking/here', 'link')
  @ForLinkedPersons()
  moveHere(
    @Command(RelinkHere) { person, isOwner = false }: RelinkHere,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<SeeOther> {
    return this.signIns.handOver(request, isOwner, async () => {
      await this.visits.waitForViews(await this.commands.run(Object.assign(new MoveRelinking(), { person }), acting));
      return recoveryLinkPath(this.log, this.secrets.key(INVITATION_KEY), person, acting.actor) ?? PATH;
    });
  }

  @Form('persons/:person/relinking/confirmation', 'all')
  @ForLinkedPersons()
  async confirm(@Command(ConfirmRelinking) command: ConfirmRelinking, @Acting() acting: Acting): Promise<SeeOther> {
    const { position } = await this.commands.run(command, acting);
    // A member who never had an account gets access at once, so wait for the linking to finish.
    await this.obligations.settled(position);
    await this.visits.waitForViews(this.log.head());
    return new SeeOther(`${PATH}?confirmed=${command.person}`);
  }

  @Form('persons/:person/relinking/end', 'all')
  @ForLinkedPersons()
  stop(@Command(StopRelinking) command: StopRelinking, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, PATH);
  }

  /** The page that the recovery link opens on the member's new device. */
  @Page('return/:person')
  async back(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, people, params, words } = visit;
    // The relinking is complete, and the reader is signed in as this member.
    if (viewer.person !== undefined && viewer.person === params['person']) return new SeeOther('/');
    const claimed = viewer.person === undefined ? undefined : findPendingClaim(people, viewer.person, visit.now);
    // Somebody who entered the code from a printed letter has not lost a device, and need not wait. Send them to
    // the page for letters.
    if (claimed && typeof people.relinking.get(claimed.person)?.letter === 'string') return new SeeOther('/letter');
    const main = RecoverAccessPage({
      visit,
      person: params['person'] ?? '',
      claimed,
      account: viewer.person === undefined ? this.account?.name : undefined,
    });
    return this.pages.show(visit, { title: words.standing.relinking.title, alone: true, scripts: ['code'], main });
  }

  @Form('return/:person', 'back')
  @Public()
  async claim(
    @Command(ComeBack) { person, code = '' }: ComeBack,
    @Acting() asking: Acting,
    @Req() request: FastifyRequest,
  ): Promise<SeeOther> {
    if (this.hasClaimTakenEffect(request, person))
      return this.signInAndRedirect(person, asking.as(person), request, '/');
    const isNew = asking.actor === NOBODY && this.issuer.enabled;
    // Derive the new identity from the code, in the same way as the API's claim route.
    const acting = isNew ? asNewIdentity(asking, personIdOf(this.issuer.issuer, `relinking:${code}`)) : asking;
    this.signIns.assertCanSignIn(request);
    await this.commands.run(Object.assign(new ClaimPerson(), { person, code }), acting);
    return this.signInAndRedirect(
      acting.actor,
      { ...acting, commandId: derivedId(acting.commandId, 'sign-in') },
      request,
      `/return/${person}`,
    );
  }

  /** Whether this browser has claimed to be the person, and the claim has now taken effect. */
  private hasClaimTakenEffect(request: FastifyRequest, person: string): boolean {
    const browser = this.browsers.readVerifiedCookie(request);
    const device = browser && this.browsers.findDevice(browser);
    return (
      device !== undefined &&
      device.expiresAt > instantOf(this.clock.now()) &&
      this.standing.personBehind({ id: device.identity }) === person
    );
  }

  private async signInAndRedirect(
    person: string,
    acting: Acting,
    request: FastifyRequest,
    to: string,
  ): Promise<SeeOther> {
    const next = await this.signIns.signIn(Object.assign(new SignIn(), { person }), acting, request, to);
    await this.visits.waitForViews(this.log.head());
    return next;
  }
}
