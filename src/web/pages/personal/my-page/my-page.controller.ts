// Serves My page: the reader's membership, email settings, devices, parties, delegations and recent actions.
import { Controller, Inject, Optional, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { publicPushKey, PUSH_KEY } from '#personal/alerts/dispatch';
import { alertsView } from '#personal/alerts';
import { listActsOfPerson, actsView, hasLeft, OPTIONAL_NOTICES } from '#community';
import { AppealDecision, StopStriking } from '#community/membership/standing.commands.ts';
import { ChooseNotices, ConfirmContact, EnterContact, WithdrawContact } from '#community/people/contact.commands.ts';
import { Tokens } from '#community/people/tokens.service.ts';
import { SignOut } from '#community/people/sign-in.commands.ts';
import { StopRelinking } from '#community/people/relinking.commands.ts';
import { delegationsView, protocolStatusView, sessionsView } from '#governance';
import {
  Acting,
  callerOf,
  Command,
  edgeRejections,
  ForIdentified,
  ForLinkedPersons,
  LogReader,
  OpenIdIssuer,
  Post,
  PublicUrl,
  Secrets,
  SeeOther,
  type Html,
} from '#http';
import { Standing } from '#community/people/standing.service.ts';
import { readOwnContact, needsNewCode, readOwnNotices, noticesView, shouldWarnOfNoMail } from '#personal/notices';
import { renderOwnLoads } from '#web/pages/custody/brought/own-loads.tsx';
import { renderLoansOf } from '#web/pages/custody/loans/loan-section.tsx';
import { renderOutstandingPay } from '#web/pages/custody/paydays/outstanding.tsx';
import { renderOwnPaydays } from '#web/pages/custody/paydays/own-paydays.tsx';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { actName } from '#web/words/event-texts.ts';
import { ActsPage } from './acts.page.tsx';
import { SignInMailer } from '#web/pages/community/people/sign-in-mailer.ts';
import { EmailSettingsPage } from './contact.page.tsx';
import { listJoiningSteps } from '#web/pages/community/people/joining.ts';
import { listOwnDevices, loadMyPageData } from './my-page-data.ts';
import { EndOthers, WantNotices } from './my-page.commands.ts';
import { SignInAnotherDevicePage } from './devices.page.tsx';
import { MyPage } from './my-page.page.tsx';
import { shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';
import { isKnownReader, redirectPathForUnknownReader } from '#web/pages/community/people/way-in.ts';
import { renderWonTermsOf } from '#web/pages/governance/proposals/won-terms.tsx';

const PATH = '/my-page';
const ACTS_PER_PAGE = 25;

@Controller()
export class MyPages {
  constructor(
    private readonly tokens: Tokens,
    private readonly forms: Forms,
    private readonly secrets: Secrets,
    private readonly standing: Standing,
    private readonly site: PublicUrl,
    private readonly comingBack: SignInMailer,
    private readonly pages: Pages,
    private readonly post: Post,
    private readonly log: LogReader,
    @Optional() @Inject(OpenIdIssuer) private readonly issuer?: OpenIdIssuer,
  ) {}

  @Page('my-page')
  async mine(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!isKnownReader(visit)) return new SeeOther(redirectPathForUnknownReader(visit));
    const { viewer, people, words, open } = visit;
    const [acts, delegations, sessions, notices, status, alerts] = await Promise.all([
      visit.read(actsView),
      visit.read(delegationsView),
      visit.read(sessionsView),
      visit.read(noticesView),
      visit.read(protocolStatusView),
      visit.read(alertsView),
    ]);
    const mine = loadMyPageData(
      { community: people, acts, delegations, sessions },
      viewer,
      open,
      (what) => actName(words, what) !== undefined,
    );
    const contact = readOwnContact(notices, this.secrets, viewer.person);
    const isPosted = visit.sendsEmail;
    const devices = this.standing.workingDevicesOf(viewer.person);
    return this.pages.show(visit, {
      title: words.frame.me,
      scripts: ['code', 'push'],
      manifest: 'my-page',
      main: MyPage({
        visit,
        wonTerms: await renderWonTermsOf(visit, viewer.person),
        mine,
        isPosted,
        status,
        sessions,
        isOnlyWayIn: devices.length === 1 && !this.issuer && !(isPosted && contact.state === 'in-use'),
        contact,
        brought: await renderOwnLoads(visit, viewer.person),
        paydays: await renderOwnPaydays(visit, viewer.person),
        outstanding:
          mine.member?.endsAt || hasLeft(visit.people, viewer.person)
            ? await renderOutstandingPay(visit, viewer.person, 'leaving')
            : null,
        loans: await renderLoansOf(visit, viewer.person),
        noEmail: shouldWarnOfNoMail(this.post.means, viewer) && !visit.isPast,
        needsNewCode: needsNewCode(this.log, viewer.person, contact, visit.now),
        devices: listOwnDevices(devices, visit.signedInBy),
        push: { tables: alerts, publicKey: publicPushKey(this.secrets.key(PUSH_KEY)) },
        steps: mine.member?.status === 'applied' ? listJoiningSteps(visit, 'member') : [],
      }),
    });
  }

  @Page('my-page/notices')
  async letters(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!isKnownReader(visit)) return new SeeOther(redirectPathForUnknownReader(visit));
    const notices = readOwnNotices(await visit.read(noticesView), this.secrets, visit.viewer.person);
    return this.pages.show(visit, {
      title: visit.words.joining.mine.letters,
      scripts: ['code'],
      main: EmailSettingsPage({
        visit,
        notices,
        isPosted: visit.sendsEmail,
        noEmail: shouldWarnOfNoMail(this.post.means, visit.viewer) && !visit.isPast,
        needsNewCode: needsNewCode(this.log, visit.viewer.person, notices, visit.now),
      }),
    });
  }

  @Page('my-page/next-device')
  async nextDevice(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!isKnownReader(visit)) return new SeeOther(redirectPathForUnknownReader(visit));
    if (visit.lacksPin) throw edgeRejections.PinRequired({ purpose: 'access' });
    const link = this.comingBack.createLink(visit.viewer.person);
    const url = shareableOriginOf(visit.origin, this.site) + this.comingBack.buildLinkPath(link);
    return this.pages.show(visit, {
      title: visit.words.joining.mine.nextDevice,
      alone: true,
      main: SignInAnotherDevicePage({ visit, url, until: link.until }),
    });
  }

  /** A shared phone sends the PIN here. */
  @Form('my-page/next-device', 'mine')
  @ForLinkedPersons()
  nextDeviceWithPin(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.nextDevice(visit);
  }

  @Page('my-page/acts')
  async acts(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!isKnownReader(visit)) return new SeeOther(redirectPathForUnknownReader(visit));
    const { viewer, query, words } = visit;
    const { rows, next } = listActsOfPerson(await visit.read(actsView), viewer.person, {
      limit: ACTS_PER_PAGE,
      ...(query['cursor'] ? { after: query['cursor'] } : {}),
    });
    const acts = rows.filter(({ what }) => actName(words, what) !== undefined);
    const main = ActsPage({ visit, acts, next, status: await visit.read(protocolStatusView) });
    return this.pages.show(visit, { title: words.frame.me, main });
  }

  @Form('my-page/contact', 'letters')
  @ForLinkedPersons()
  enter(@Command(EnterContact) command: EnterContact, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.choose(command, acting, `${PATH}/notices`);
  }

  @Form('my-page/contact/confirmation', 'letters')
  @ForLinkedPersons()
  confirm(@Command(ConfirmContact) command: ConfirmContact, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `${PATH}/notices`);
  }

  @Form('my-page/contact/withdrawal', 'letters')
  @ForLinkedPersons()
  withdraw(@Command(WithdrawContact) command: WithdrawContact, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `${PATH}/notices`);
  }

  @Form('my-page/notices', 'letters')
  @ForLinkedPersons()
  choose(@Command(WantNotices) { wanted = [], language }: WantNotices, @Acting() acting: Acting): Promise<SeeOther> {
    const off = OPTIONAL_NOTICES.filter((notice) => !wanted.includes(notice));
    return this.forms.choose(Object.assign(new ChooseNotices(), { off, language }), acting, `${PATH}/notices`);
  }

  @Form('my-page/devices/:signIn/end', 'mine')
  @ForIdentified()
  end(@Command(SignOut) command: SignOut, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(
      command,
      acting.as(this.standing.findSignInOwner(acting.actor, command.signIn)),
      `${PATH}#devices`,
    );
  }

  /** Signs out every browser except the current one, and ends the tokens that they may have got. */
  @Form('my-page/devices/end', 'mine')
  @ForIdentified()
  async endOthers(
    @Command(EndOthers) _: EndOthers,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<SeeOther> {
    await this.tokens.shutOutOthers(acting, callerOf(request).signIn);
    return new SeeOther(`${PATH}#devices`);
  }

  @Form('my-page/appeal', 'mine')
  @ForLinkedPersons()
  appeal(@Command(AppealDecision) command: AppealDecision, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, PATH);
  }

  @Form('my-page/relinking/end', 'mine')
  @ForLinkedPersons()
  stopRelinking(@Command(StopRelinking) command: StopRelinking, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, PATH);
  }

  @Form('my-page/striking/end', 'mine')
  @ForLinkedPersons()
  stopStriking(@Command(StopStriking) command: StopStriking, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, PATH);
  }
}
