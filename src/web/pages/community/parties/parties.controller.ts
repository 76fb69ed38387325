// Serves the pages for parties (outside organisations and the community's own facilities) and their representatives.
import { Controller } from '@nestjs/common';
import { registrablePartyKinds, readParty, type InvitationEvent, type PartyEvent, type PartyShown } from '#community';
import { paginate } from '#web/kit/pager.tsx';
import { InviteRepresentative } from '#community/people/invitation.commands.ts';
import {
  JoinParty,
  KeepPartyApart,
  RegisterParty,
  RemoveRepresentative,
  RetireParty,
  StrikeOffAffiliate,
} from '#community/parties/party.commands.ts';
import { materialCustodyView, listRequests, sumBalances } from '#custody';
import { loadRefusalsOf } from '#web/pages/defence/defence-log/kept.tsx';
import { protocolStatusView } from '#governance';
import { Acting, Command, Commands, ForLinkedPersons, runInSteps, SeeOther, type Html } from '#http';
import { matchesSearch } from '#engine/kernel/search';
import { Forms } from '#web/forms.ts';
import { searchQueryOf } from '#web/kit/find.tsx';
import { sortByName } from '#web/kit/order.ts';
import { summariseStock } from '#web/pages/custody/lots/stock.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { renderPartySections } from '#web/pages/custody/lots/on-party.ts';
import { listValidInvitations } from '../people/invitations.page.tsx';
import { assertPartyNameIsFree, listOtherEntries, mayInviteRepresentative, requireParty } from './parties.ts';
import { PartiesPage, AddPartyPage } from './parties.page.tsx';
import { PartyPage, InviteRepresentativePage, type Dealings } from './party.page.tsx';

type Issued = Extract<InvitationEvent, { type: 'InvitationIssued' }>;
type Registered = Extract<PartyEvent, { type: 'PartyRegistered' }>;

const PARTIES_PER_PAGE = 30;
/** How many recent requests a party's page shows. The rest are on a separate page. */
const RECENT_REQUESTS_SHOWN = 5;

@Controller('parties')
export class PartyPages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const { people, viewer, open, words } = visit;
    const fits = matchesSearch(searchQueryOf(visit));
    const found = sortByName(people.party.scan()).filter(({ name, formerNames }) =>
      fits([name, ...formerNames].join(', ')),
    );
    const { rows: listed, next } = paginate(visit, found, PARTIES_PER_PAGE);
    const rows = listed.flatMap(({ key }) => readParty(people, viewer, open, key) ?? []);
    return this.pages.show(visit, {
      title: words.parties.title,
      main: PartiesPage({ visit, rows, next }),
    });
  }

  @Page('new')
  async add(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const mayAdd = registrablePartyKinds(visit.viewer.roles).length > 0 && !visit.isPast;
    if (!mayAdd && !visit.refused) return new SeeOther(visit.to('/parties'));
    return this.pages.show(visit, { title: visit.words.parties.add, main: AddPartyPage({ visit }) });
  }

  @Page(':party')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const party = requireParty(visit);
    const main = PartyPage({
      visit,
      party,
      invitations: listValidInvitations(visit).filter((one) => one.party === party.party),
      dealings: await this.loadDealings(visit, party),
      mayRetire: await this.mayRetire(visit, party),
      mayJoin: await this.mayJoin(visit, party),
    });
    return this.pages.show(visit, { title: party.name, main });
  }

  @Form('', 'add')
  @ForLinkedPersons()
  async register(
    @Command(RegisterParty) command: RegisterParty,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    if (!this.forms.isRepeat(acting)) await assertPartyNameIsFree(visit, command.name);
    return this.forms.carryOut(
      command,
      acting,
      (done) => `/parties/${done.dataOf<Registered>('PartyRegistered').party}`,
    );
  }

  @Page(':party/invitations')
  async invitation(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const party = requireParty(visit);
    if (!mayInviteRepresentative(visit, party) && !visit.refused)
      return new SeeOther(visit.to(`/parties/${party.party}`));
    return this.pages.show(visit, {
      title: visit.words.parties.another,
      main: InviteRepresentativePage({ visit, party }),
    });
  }

  @Form(':party/invitations', 'invitation')
  @ForLinkedPersons()
  invite(@Command(InviteRepresentative) command: InviteRepresentative, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(
      command,
      acting,
      (done) => `/invitations/${done.dataOf<Issued>('InvitationIssued').invitation}`,
    );
  }

  @Form(':party/representatives/:person/end', 'one')
  @ForLinkedPersons()
  end(@Command(RemoveRepresentative) command: RemoveRepresentative, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/parties/${command.party}`);
  }

  @Form(':party/affiliates/:affiliate/end', 'one')
  @ForLinkedPersons()
  strikeOff(@Command(StrikeOffAffiliate) command: StrikeOffAffiliate, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/parties/${command.party}`);
  }

  @Form(':party/joining/confirmation', 'one')
  @ForLinkedPersons()
  join(@Command(JoinParty) command: JoinParty, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, ({ events }) =>
      events.some(({ type }) => type === 'PartyJoined') ? `/parties/${command.into}` : `/parties/${command.party}`,
    );
  }

  @Form(':party/joining/end', 'one')
  @ForLinkedPersons()
  keepApart(@Command(KeepPartyApart) command: KeepPartyApart, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/parties/${command.party}`);
  }

  private async mayRetire({ viewer: { person, roles }, isPast }: Visit, { party, kind }: PartyShown): Promise<boolean> {
    if (person === undefined || isPast || !registrablePartyKinds(roles).includes(kind)) return false;
    return (await this.commands.previewRejection(Object.assign(new RetireParty(), { party }), person)) === undefined;
  }

  private async mayJoin(visit: Visit, party: PartyShown): Promise<boolean> {
    const [other] = visit.actsAs('steward') && !party.proposedJoin ? listOtherEntries(visit, party) : [];
    if (!other) return false;
    const command = Object.assign(new JoinParty(), { party: party.party, into: other.id });
    return (await this.commands.previewRejection(command, visit.viewer.person ?? '')) === undefined;
  }

  /** Loads the party's holdings, requests and reports. Returns undefined if the reader may not see them. */
  private async loadDealings(visit: Visit, { party, representatives }: PartyShown): Promise<Dealings | undefined> {
    if (!representatives) return undefined;
    const { viewer } = visit;
    const custody = await visit.read(materialCustodyView);
    const governance = await visit.read(protocolStatusView);
    const asked = { custodian: party };
    return {
      custody,
      governance,
      holds:
        custody.lot.list({ where: asked, limit: 1 }).rows.length === 0
          ? undefined
          : summariseStock(visit, custody, asked, await runInSteps(sumBalances(custody, viewer, asked))).heading,
      requests: listRequests(custody, viewer, { party, limit: RECENT_REQUESTS_SHOWN }).rows,
      ...(await loadRefusalsOf(visit, party, RECENT_REQUESTS_SHOWN)),
      ...(await renderPartySections(visit, party)),
    };
  }
}
